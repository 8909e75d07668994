import type { Definition } from "@/protocol/definition";

export const databasesOnNodes = (_before: Definition, after: Definition): Definition => after;
