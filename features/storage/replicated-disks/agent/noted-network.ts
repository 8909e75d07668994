import { mkdir, readFile, rm } from "node:fs/promises";
import { writeAtomically } from "@/agent/write-atomically";

// DRBD's file has only addresses. This notes their network, so that a node can find its new ones.

const FOLDER = "/var/lib/understudy/replication-networks";

export const readNetwork = (drbd: string): Promise<string | null> =>
  readFile(`${FOLDER}/${drbd}`, "utf8").catch(() => null);

export async function noteNetwork(drbd: string, network: string | null): Promise<void> {
  if (network === null) return rm(`${FOLDER}/${drbd}`, { force: true });
  await mkdir(FOLDER, { recursive: true, mode: 0o700 });
  await writeAtomically(`${FOLDER}/${drbd}`, network, 0o600);
}
