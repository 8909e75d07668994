import { runCommand } from "@/agent/run-command";
import { MINUTE_MS } from "@/common/time-units";
import { problemError } from "@/protocol/phrase";

const STOPPED_WITH = ["RequiredBy", "RequisiteOf", "BoundBy", "ConsistsOf", "PropagatesStopTo"] as const;
const PROPERTIES = [
  ...STOPPED_WITH,
  "Id",
  "Names",
  "LoadState",
  "ActiveState",
  "FragmentPath",
  "DropInPaths",
  "TriggeredBy",
  "Before",
] as const;

export interface Unit {
  id: string;
  /** Also while it starts or stops. */
  isActive: boolean;
  words(property: (typeof PROPERTIES)[number]): string[];
}

/** Without a deadline: each unit has its own. */
export const systemctl = (...args: string[]) => runCommand("systemctl", args, { timeoutMs: 0 });

export function parseUnit(shown: string): Unit {
  const words: Unit["words"] = (property) =>
    new RegExp(`^${property}=(.*)$`, "m").exec(shown)?.[1]?.match(/\S+/g) ?? [];
  return {
    id: words("Id").join(),
    isActive: !["inactive", "failed"].includes(words("ActiveState").join()),
    words,
  };
}

export async function readUnit(name: string): Promise<Unit> {
  const args = ["show", `--property=${PROPERTIES.join()}`, "--", name];
  return parseUnit((await runCommand("systemctl", args, { timeoutMs: MINUTE_MS })).stdout);
}

export async function requireUnit(name: string): Promise<Unit> {
  const unit = await readUnit(name);
  if (unit.words("LoadState").includes("not-found"))
    throw problemError({ code: "cures.no-unit", params: { unit: name } });
  return unit;
}

/** Unlike `show`, this also answers for an init script. */
export const isEnabled = async ({ id }: Unit): Promise<boolean> =>
  (
    await runCommand("systemctl", ["is-enabled", "--", id], { accept: "any", timeoutMs: MINUTE_MS })
  ).stdout.startsWith("enabled");

/** The running units that end if these are stopped, including themselves. */
export async function withDependants(units: readonly Unit[]): Promise<Unit[]> {
  const found = new Map(units.map((unit) => [unit.id, unit]));
  for (const unit of found.values())
    for (const name of STOPPED_WITH.flatMap(unit.words).sort())
      if (!found.has(name)) found.set(name, await readUnit(name));
  return [...found.values()].filter(({ isActive }) => isActive);
}

export const idsOf = (units: readonly Unit[]): string[] => units.map(({ id }) => id);
