import type { Definition } from "@/protocol/definition";

export const foldersOnNodes = (_before: Definition, after: Definition): Definition => after;
