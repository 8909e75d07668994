import type { Definition } from "@/protocol/definition";

export const disksOnNodes = (_before: Definition, after: Definition): Definition => after;
