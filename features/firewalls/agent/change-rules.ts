import { firewalld } from "@/features/firewalls/agent/firewalld";
import { type Entry, readRecord, writeRecord } from "@/features/firewalls/agent/opened-record";
import { kindOf, readFilters } from "@/features/firewalls/agent/read-filters";
import { ufw } from "@/features/firewalls/agent/ufw";
import { distinct, openingText } from "@/features/firewalls/compiler/openings";
import { isManaged, type Opened } from "@/features/firewalls/protocol";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

/** ufw takes one call for each rule of a batch. */
const BATCH_SIZE = 20;

const managers = { firewalld, ufw };
const keyOf = ({ manager, zone, opening }: Entry) => `${manager} ${zone} ${openingText(opening)}`;

/** A rule is recorded before it is added, so a crash leaves none without an owner. */
export async function addRules(openings: readonly Opened[]): Promise<void> {
  const kind = kindOf(await readFilters());
  if (!isManaged(kind)) throw problemError({ code: "firewall.not-running" });
  const before = await readRecord();
  const recorded = new Set(before.map(keyOf));
  const isRecorded = (entry: Entry) => recorded.has(keyOf(entry));
  const entries = await managers[kind].plan(distinct(openings), isRecorded);
  const after = [...before, ...entries.filter((entry) => !isRecorded(entry))];
  await writeRecord(after);
  try {
    await managers[kind].add(entries);
  } catch (error) {
    // If the rollback fails too, the rules stay recorded.
    await removeRules((entry) => !isRecorded(entry)).catch(() => {});
    throw error;
  }
  // The file's new date makes the next report read the firewall again.
  await writeRecord(after);
}

/** Begins no further batch after `withinMs`. The remaining rules stay recorded. */
export async function removeRules(
  isChosen: (entry: Entry) => boolean,
  withinMs = Number.POSITIVE_INFINITY,
): Promise<void> {
  const deadline = performance.now() + withinMs;
  let record = await readRecord();
  while (record.some(isChosen) && performance.now() < deadline) {
    const batch = record.filter(isChosen).slice(0, BATCH_SIZE);
    for (const [name, { remove }] of Object.entries(managers))
      await remove(batch.filter(({ manager }) => manager === name)).catch((error) => {
        // The firewall may have been uninstalled.
        if (toProblem(error).code !== "command.missing") throw error;
      });
    record = record.filter((entry) => !batch.includes(entry));
    await writeRecord(record);
  }
}

export async function updateRecords(openings: readonly Opened[]): Promise<void> {
  const updated = new Map(openings.map((each) => [openingText(each), each]));
  const record = await readRecord();
  await writeRecord(
    record.map((entry) => ({ ...entry, opening: updated.get(openingText(entry.opening)) ?? entry.opening })),
  );
}
