import { readInterfaces } from "@/agent/host/interfaces";
import { runCommand } from "@/agent/run-command";
import { MINUTE_MS } from "@/common/time-units";
import type { Entry, Manager } from "@/features/firewalls/agent/opened-record";
import { contains, rangeOf, shortForm } from "@/features/firewalls/compiler/address-range";
import { adapterFor, portRange } from "@/features/firewalls/compiler/openings";
import type { Opening } from "@/features/firewalls/protocol";
import { groupBy } from "@/protocol/group-by";
import { isIPv6Form, prefixOf } from "@/protocol/subnet";

/** Exit codes, from firewall-cmd(1). */
const NOT_RUNNING = 252;
/** Success, INVALID_ADDR, INVALID_ZONE and INVALID_RULE: after each, the rule does not exist. */
const GONE = [0, 105, 112, 122];
/** Both are changed separately, because a reload would drop the administrator's runtime rules. */
const CONFIGURATIONS = [[], ["--permanent"]];

const command = (args: string[], accept = [0], program = "firewall-cmd") =>
  runCommand(program, args, { timeoutMs: MINUTE_MS, accept });

export const askFirewalld = async (...args: string[]): Promise<string> => (await command(args)).stdout;

/** In the form that firewalld prints. */
const richRule = (opening: Opening): string =>
  [
    `rule family="${isIPv6Form(opening.to) ? "ipv6" : "ipv4"}"`,
    ...(prefixOf(opening.from) === 0 ? [] : [`source address="${shortForm(opening.from)}"`]),
    `destination address="${shortForm(opening.to)}"`,
    `port port="${portRange(opening)}" protocol="${opening.protocol}" accept`,
  ].join(" ");

/** The zone of a source, or else of an adapter, in the output of `--get-active-zones`; null: the default zone. */
export function zoneFor(active: string, from: string, adapter: string | null): string | null {
  const zoneWith = (key: string, fits: (value: string) => boolean) =>
    active
      .split(/\n(?=\S)/)
      .sort()
      .find((zone) => new RegExp(`^ +${key}: (.*)`, "m").exec(zone)?.[1]?.split(" ").some(fits))
      ?.split(/\s/)[0];
  return (
    zoneWith("sources", (source) => contains(rangeOf(source), rangeOf(from))) ??
    zoneWith("interfaces", (name) => name === adapter) ??
    null
  );
}

/** One call for each rule: with several, firewall-cmd succeeds if any of them does. */
const changes = (verb: "add" | "remove", entries: readonly Entry[]): string[][] =>
  entries.map(({ zone, opening }) => [`--zone=${zone}`, `--${verb}-rich-rule=${richRule(opening)}`]);

/** Removes a zone's rules with one call for each configuration, and returns those that may be left. */
async function removeTogether(zone: string, entries: readonly Entry[]): Promise<readonly Entry[]> {
  const removals = entries.map(({ opening }) => `--remove-rich-rule=${richRule(opening)}`);
  let listed = "";
  for (const which of CONFIGURATIONS) {
    await command([...which, `--zone=${zone}`, ...removals]);
    listed += await askFirewalld(...which, `--zone=${zone}`, "--list-rich-rules");
  }
  return entries.filter(({ opening }) => listed.includes(richRule(opening)));
}

export const firewalld: Manager = {
  async plan(openings, isRecorded) {
    const [active, usual, interfaces] = await Promise.all([
      command(["--get-active-zones"]),
      command(["--get-default-zone"]),
      readInterfaces(),
    ]);
    const entries = openings.map((opening): Entry => {
      const zone = zoneFor(active.stdout, opening.from, adapterFor(opening.to, interfaces));
      return { manager: "firewalld", zone: zone ?? usual.stdout.trim(), opening };
    });
    const existing = new Set<string>();
    for (const zone of new Set(entries.map((each) => each.zone)))
      for (const which of CONFIGURATIONS) {
        const { stdout } = await command([...which, `--zone=${zone}`, "--list-rich-rules"]);
        for (const rule of stdout.split("\n")) existing.add(`${zone} ${rule.trim()}`);
      }
    return entries.filter(
      (each) => isRecorded(each) || !existing.has(`${each.zone} ${richRule(each.opening)}`),
    );
  },

  async add(entries) {
    for (const args of changes("add", entries))
      for (const which of CONFIGURATIONS) await command([...which, ...args]);
  },

  async remove(entries) {
    const left: Entry[] = [];
    for (const [zone, own] of groupBy(entries, (each) => each.zone))
      left.push(...(await removeTogether(zone, own).catch(() => own)));
    // A single call gives the reason, and also works while firewalld is stopped.
    for (const args of changes("remove", left)) {
      const { exitCode } = await command(args, [...GONE, NOT_RUNNING]);
      if (exitCode === NOT_RUNNING) await command(args, GONE, "firewall-offline-cmd");
      else await command(["--permanent", ...args], GONE);
    }
  },
};
