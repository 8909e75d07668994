import { z } from "zod";
import { runCommand } from "@/agent/run-command";
import { purposeOf, SLOW } from "@/features/storage/snapshots/agent/store";
import type { Snapshot, StoreFacts } from "@/features/storage/snapshots/protocol";

const columns = [
  "vg_free",
  "lv_name",
  "lv_attr",
  "lv_size",
  "lv_time",
  "origin",
  "pool_lv",
  "data_percent",
  "metadata_percent",
] as const;
const rowSchema = z.record(z.enum(columns), z.string());
const outputSchema = z.object({ report: z.array(z.object({ lv: z.array(rowSchema) })) });

export async function reportVolumeGroup(group: string): Promise<string> {
  const format = ["--reportformat=json", "--units=b", "--nosuffix", '--config=report/time_format="%s"'];
  // Without `--all`, a snapshot that is being merged is hidden.
  return (await runCommand("lvs", ["--all", ...format, "--options", columns.join(","), group], SLOW)).stdout;
}

/** The snapshots of one volume, without their mount points. lvs(8) explains the letters of `lv_attr`. */
export function factsIn(report: string, volume: string): StoreFacts {
  const rows = outputSchema.parse(JSON.parse(report)).report.flatMap(({ lv }) => lv);
  const own = rows.find((row) => row.lv_name === volume);
  const pool = rows.find((row) => row.lv_name === own?.pool_lv);
  const snapshots = rows
    .filter(({ origin }) => origin === volume)
    .map(snapshotOf)
    .sort((a, b) => a.at - b.at);
  if (!pool)
    return {
      kind: "lvm",
      freeBytes: Number(own?.vg_free ?? 0),
      usedPercent: null,
      snapshots,
      volumeBytes: Number(own?.lv_size ?? 0),
    };
  const usedPercent = Math.floor(Math.max(Number(pool.data_percent), Number(pool.metadata_percent)));
  return {
    kind: "thin",
    freeBytes: Math.floor(Number(pool.lv_size) * (1 - usedPercent / 100)),
    usedPercent,
    snapshots,
  };
}

const snapshotOf = (row: z.infer<typeof rowSchema>): Snapshot => {
  const name = row.lv_name.replace(/[[\]]/g, "");
  return {
    name,
    at: Number(row.lv_time) * 1000,
    purpose: purposeOf(name),
    room: row.pool_lv
      ? null
      : {
          bytes: Number(row.lv_size),
          usedPercent: row.data_percent ? Math.floor(Number(row.data_percent)) : null,
        },
    state: /^.{4}[IS]/.test(row.lv_attr) ? "full" : row.lv_attr.startsWith("S") ? "merging" : "usable",
    mountPoint: null,
  };
};
