import { appendFile, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { noLostWrite } from "@/lab/torture/invariants/no-lost-write";
import { readLedger } from "@/lab/torture/ledger/ledger-client";
import type { Violation } from "@/lab/torture/records";
import { dueRounds, type RunOptions } from "@/lab/torture/run";
import type { LedgerWriter } from "@/lab/torture/samplers/ledger-writer";
import { saveHostLogs } from "@/lab/torture/save-host-logs";

type Sampler = { end(): Promise<void> };

export interface DiskTorture {
  name: string;
  memoryMiB?: number;
  /** Makes the cluster. `endLater` ends a sampler with the run. */
  setUp(
    stand: Stand,
    options: RunOptions,
    endLater: <T extends Sampler>(sampler: T) => T,
  ): Promise<{
    writer: LedgerWriter;
    /** Returns the round's line of the report. `violation`: one besides a lost write. */
    play(number: number): Promise<{ line: string; violation?: Violation }>;
  }>;
}

/** Plays rounds on two hosts with their own kernel. Ends at the first violation, and returns whether there was one. */
export async function playDiskRounds(
  { name, memoryMiB, setUp }: DiskTorture,
  options: RunOptions,
): Promise<boolean> {
  const { seed, folder, say } = options;
  await mkdir(folder, { recursive: true });
  const report = join(folder, `torture-${name}.txt`);
  await writeFile(report, `seed ${seed}\n`);
  const lab = { name: `torture-${process.pid}`, servers: 2, kernel: "uml", memoryMiB } as const;
  const stand = await openStand({ ...lab, onProgress: say });
  const samplers: Sampler[] = [];
  try {
    const { writer, play } = await setUp(stand, options, (sampler) => {
      samplers.push(sampler);
      return sampler;
    });
    for (const { number } of dueRounds(options)) {
      const played = await play(number);
      // All rounds so far: a later fault must not undo an earlier write.
      const writes = writer.since(0).filter(({ answered }) => answered !== null);
      const ledger = await until("the ledger is read", 60, () =>
        readLedger(writer.address, 0, Number.MAX_SAFE_INTEGER),
      );
      const violation = played.violation ?? noLostWrite({ writes, ledger })[0];
      const line = `round ${number}: ${played.line}; ${violation?.what ?? `${writes.length} acknowledged, 0 lost`}`;
      say(line);
      await appendFile(report, `${line}\n`);
      if (violation) return true;
    }
    return false;
  } finally {
    await Promise.all(samplers.map((each) => each.end()));
    await saveHostLogs(stand.lab.hosts, folder);
    await stand.close();
  }
}
