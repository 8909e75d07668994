import { realpath } from "node:fs/promises";
import { requireNotOfCluster, requireNotOfSystem } from "@/features/cures/agent/guards";
import { nothingToDo, type Plan } from "@/features/cures/agent/plan";
import { cureRecord } from "@/features/cures/agent/records";
import {
  idsOf,
  isEnabled,
  readUnit,
  requireUnit,
  systemctl,
  type Unit,
  withDependants,
} from "@/features/cures/agent/units";
import type { CureOf } from "@/features/cures/protocol";
import { phrase, problemError } from "@/protocol/phrase";

const unchanged = ({ id }: Unit) => problemError({ code: "cures.unit-unchanged", params: { unit: id } });

const stopRecord = ({ id }: Unit) => cureRecord<{ stopped: string[]; enabled: string[] }>("stop-unit", id);

export async function planDisable({ kind, unit: name }: CureOf<"stop-unit" | "disable-unit">): Promise<Plan> {
  const unit = await requireUnit(name);
  // A socket or timer would start it again.
  const units = [...(await Promise.all(unit.words("TriggeredBy").sort().map(readUnit))), unit];
  requireNotOfSystem(units);
  const stopped = kind === "stop-unit" ? await withDependants(units) : [];
  requireNotOfSystem(stopped);
  await requireNotOfCluster(stopped);
  const enabled: Unit[] = [];
  for (const each of units) if (await isEnabled(each)) enabled.push(each);
  return {
    effects: [
      ...stopped.map(({ id }) => phrase("cures.stops", { unit: id })),
      ...enabled.map(({ id }) => phrase("cures.disables", { unit: id })),
    ],
    harms: stopped.length > 0 ? [phrase("cures.clients-lose")] : [],
    async apply() {
      if (kind === "stop-unit")
        await stopRecord(unit).write({ stopped: idsOf(stopped), enabled: idsOf(enabled) });
      if (stopped.length > 0) await systemctl("stop", "--", ...idsOf(stopped));
      for (const each of enabled) await disable(each);
      for (const each of stopped) if ((await readUnit(each.id)).isActive) throw unchanged(each);
    },
  };
}

async function disable(unit: Unit): Promise<void> {
  const file = await realpath(unit.words("FragmentPath").join(" "));
  await systemctl("disable", "--", unit.id);
  if (await isEnabled(unit)) await systemctl("disable", "--runtime", "--", unit.id);
  // `disable` also removes the link to a unit file in the program's own folder.
  if ((await readUnit(unit.id)).words("LoadState").includes("not-found")) await systemctl("link", "--", file);
  if (await isEnabled(unit)) throw unchanged(unit);
}

export async function planRestore({ unit: name }: CureOf<"restore-unit">): Promise<Plan> {
  const unit = await requireUnit(name);
  const before = await stopRecord(unit).read();
  if (!before) return nothingToDo;
  const { stopped, enabled } = before;
  await requireNotOfCluster([unit, ...(await Promise.all(stopped.map(readUnit)))]);
  return {
    effects: [
      ...stopped.map((id) => phrase("cures.starts-again", { unit: id })),
      ...enabled.map((id) => phrase("cures.enables", { unit: id })),
    ],
    harms: stopped.length > 0 ? [phrase("cures.runs-outside")] : [],
    async apply() {
      if (enabled.length > 0) await systemctl("enable", "--", ...enabled);
      for (const id of stopped) await systemctl("start", "--", id);
      await stopRecord(unit).remove();
    },
  };
}

export async function planStart({ unit: name }: { unit: string }): Promise<Plan> {
  const unit = await requireUnit(name);
  await requireNotOfCluster([unit]);
  if (unit.isActive && (await isEnabled(unit))) return nothingToDo;
  return {
    effects: [phrase("cures.starts", { unit: unit.id })],
    async apply() {
      await systemctl("start", "--", unit.id);
      await systemctl("enable", "--", unit.id);
    },
  };
}

export async function planUnmask({ unit: name }: CureOf<"unmask-unit">): Promise<Plan> {
  const unit = await requireUnit(name);
  requireNotOfSystem([unit]);
  const isMasked = ({ words }: Unit) => words("LoadState").includes("masked");
  if (!isMasked(unit)) return nothingToDo;
  return {
    effects: [phrase("cures.unmasks", { unit: unit.id })],
    async apply() {
      await systemctl("unmask", "--", unit.id);
      await systemctl("unmask", "--runtime", "--", unit.id);
      const after = await readUnit(unit.id);
      if (isMasked(after)) throw unchanged(unit);
      // The mask may have been all that kept it from starting at boot.
      if (await isEnabled(after)) await disable(after);
    },
  };
}
