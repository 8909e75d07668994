import type { Repack } from "@/lab/stand-ins/repack";

export const databasesOfEl: Repack[] = [];
