import type { Config } from "@/server/config";

/** Where backups are stored. Its methods throw a Refusal with a phrase for the usual failures. */
export interface Place {
  /** Tries to write there. */
  check(): Promise<void>;
  /** Calls `write` with the name of a new local file. Returns the size after the backup was read back from `name` and compared. */
  store(name: string, write: (file: string) => Promise<number>, signal: AbortSignal): Promise<number>;
  /** Size of a complete backup; null: there is none. Removes what an interrupted one left. */
  recover(name: string): Promise<number | null>;
  /** null: the file is gone. */
  read(name: string): Promise<ReadableStream<Uint8Array> | null>;
  remove(name: string): Promise<void>;
}

export type PlaceSettings = Pick<Config, "dataDir" | "backupHosts" | "proxy">;
