import { fstatSync } from "node:fs";

/** Whether standard output is stored: by the journal, or by a container engine. Images and engines set `container`. */
export const isOutputStored = (): boolean => writesToJournal() || Boolean(process.env.container);

/** Whether standard output goes to systemd's journal, which stores it. JOURNAL_STREAM names the journal's socket. */
export function writesToJournal(stream = process.env.JOURNAL_STREAM): boolean {
  if (!stream) return false;
  const { dev, ino } = fstatSync(process.stdout.fd, { bigint: true });
  return stream === `${dev}:${ino}`;
}
