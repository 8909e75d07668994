import { runCommand } from "@/agent/run-command";
import {
  CONTAINER_START_SECONDS,
  readStopSeconds,
} from "@/features/service-protection/agent/container-units";
import type { UnitLimits } from "@/features/service-protection/protocol";
import { containerOfUnit } from "@/protocol/container";

/** systemd.time(7). Any longer unit is as good as no limit. */
const SECONDS_IN: Record<string, number> = { us: 1e-6, ms: 1e-3, s: 1, min: 60, h: 3600 };

/** As `systemctl show` prints it. Null: no limit. */
export function parseTimeout(text: string): number | null {
  const seconds = text
    .split(" ")
    .reduce(
      (sum, part) => sum + Number.parseFloat(part) * (SECONDS_IN[part.replace(/^[\d.]+/, "")] ?? Number.NaN),
      0,
    );
  return seconds || null;
}

async function readLimits(unit: string): Promise<UnitLimits> {
  const container = containerOfUnit(unit);
  if (container)
    return { unit, startSeconds: CONTAINER_START_SECONDS, stopSeconds: await readStopSeconds(container) };
  const { stdout } = await runCommand("systemctl", [
    "show",
    "--property=TimeoutStartUSec,TimeoutStopUSec",
    "--",
    unit,
  ]);
  const shown = Object.fromEntries(stdout.split("\n").map((line) => line.split("=")));
  return {
    unit,
    startSeconds: parseTimeout(shown.TimeoutStartUSec),
    stopSeconds: parseTimeout(shown.TimeoutStopUSec),
  };
}

export const readUnitLimits = (units: readonly string[]): Promise<UnitLimits[]> =>
  Promise.all(units.filter((unit) => unit.endsWith(".service")).map(readLimits));
