import type { Definition } from "@/protocol/definition";

export const farmsOnNodes = (_before: Definition, after: Definition): Definition => after;
