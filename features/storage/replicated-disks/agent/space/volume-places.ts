import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { readDisks } from "@/agent/host/disks";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import { deviceAt } from "@/features/storage/replicated-disks/agent/space/device-at";
import { isLocalStorage, type PlaceFacts } from "@/features/storage/replicated-disks/model/space-rules";
import { identitiesBelow } from "@/protocol/device-names";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

const SLOW = { timeoutMs: 60_000 };

const rowSchema = z.object({
  pv_name: z.string(),
  vg_name: z.string(),
  vg_attr: z.string(),
  vg_free: z.coerce.number(),
  /** Empty: off. Older versions of LVM have no such setting. */
  vg_autoactivation: z.string().optional(),
});
const reportSchema = z.object({ report: z.tuple([z.object({ pv: z.array(rowSchema) })]) });

async function readPhysicalVolumes(): Promise<z.infer<typeof rowSchema>[]> {
  try {
    const args = ["--reportformat=json", "--units=b", "--nosuffix", "--options", "pv_name,vg_all"];
    return reportSchema.parse(JSON.parse((await runCommand("pvs", args, SLOW)).stdout)).report[0].pv;
  } catch (thrown) {
    if (toProblem(thrown).code === "command.missing") return [];
    throw thrown;
  }
}

export const listGroups = async (): Promise<string[]> => [
  ...new Set((await readPhysicalVolumes()).map(({ vg_name }) => vg_name).filter(Boolean)),
];

/** @throws ProblemError unless the group belongs to this server alone, and is active after a boot */
export async function inspectGroup(group: string): Promise<PlaceFacts> {
  const rows = (await readPhysicalVolumes()).filter(({ vg_name }) => vg_name === group);
  const [first] = rows;
  if (!first) throw problemError({ code: "space.unknown", params: { place: group } });
  const disks = await readDisks();
  const devices = (await Promise.all(rows.map(({ pv_name }) => deviceAt(disks, pv_name)))).flatMap(
    (device) => device ?? [],
  );
  if (devices.length < rows.length || !devices.every(isLocalStorage) || (await isOfCluster(group)))
    throw problemError({ code: "space.not-local", params: { place: group } });
  // Writable, and neither exported, partial nor shared.
  if (!/^w.--.-/.test(first.vg_attr) || first.vg_autoactivation === "")
    throw problemError({ code: "space.group-unfit", params: { group } });
  return {
    freeBytes: first.vg_free,
    sectorBytes: Math.max(...devices.map(({ disk }) => disk.sectorBytes ?? 512)),
    identities: devices.flatMap(identitiesBelow),
  };
}

async function isOfCluster(group: string): Promise<boolean> {
  const xml = await readFile(join(paths.cib, "cib.xml"), "utf8").catch(ifMissing(""));
  const pairs = xml.match(/<nvpair [^>]*\bname="(vgname|volgrpname)"[^>]*>/g) ?? [];
  return pairs.some((pair) => pair.includes(`value="${group}"`));
}
