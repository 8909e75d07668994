import { verifyCib } from "@/agent/pacemaker/crm-verify";
import { childNamed, parseXml, type XmlElement } from "@/agent/pacemaker/xml";
import { type CommandOptions, runCommand } from "@/agent/run-command";
import { problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";

/** "admin_epoch.epoch" of a <cib>. */
export const epochOf = (cib: XmlElement) => `${cib.attributes.admin_epoch ?? 0}.${cib.attributes.epoch ?? 0}`;

/** The live CIB as `cibadmin --query` gives it. */
export async function readCib(options: CommandOptions = {}): Promise<string> {
  return (await runCommand("cibadmin", ["--query"], options)).stdout;
}

/** Changes nothing, but goes through Corosync to all nodes. So it waits while a new membership forms. */
export async function passAllNodes(): Promise<void> {
  await runCommand("cibadmin", ["--modify", "--sync-call", "--scope", "nodes", "--xml-text", "<nodes/>"], {
    timeoutMs: 30_000,
  });
}

/** When nodes meet, the CIB with the highest version wins. A node that is off may have changed its own more often. */
export async function outrankAbsentNodes(): Promise<void> {
  const next = Number(parseXml(await readCib()).attributes.admin_epoch ?? 0) + 1;
  await runCommand("cibadmin", ["--modify", "--xml-pipe"], {
    input: `<cib admin_epoch="${next}"/>`,
    timeoutMs: 30_000,
  });
}

/** @throws ProblemError `cib.changed` when the live CIB is not the one the change was made for */
export function checkGuard(live: XmlElement, guard: string | null): void {
  if (guard !== null && guard !== epochOf(live)) throw cibChanged(guard, epochOf(live));
}

export const cibChanged = (guard: string, live: string) =>
  problemError({ code: "cib.changed", params: { guard, live } });

/** Orders CIBs as Pacemaker does. */
function isNewer(one: XmlElement, other: XmlElement): boolean {
  const lead = ["admin_epoch", "epoch", "num_updates"]
    .map((part) => Number(one.attributes[part] ?? 0) - Number(other.attributes[part] ?? 0))
    .find((difference) => difference !== 0);
  return (lead ?? 0) > 0;
}

/**
 * A node can miss updates while it joins, until the DC compares the CIBs after 5 s without a change. Each node judges a
 * replacement by its own version. So that node would accept one that the DC refuses, and they would differ until an election.
 * Copying the DC's CIB with cibadmin is no cure: it raises the version, which can hide a lost update.
 */
async function requireNotBehindDc(live: XmlElement): Promise<void> {
  const nodes = childNamed(childNamed(live, "configuration"), "nodes")?.children ?? [];
  const dc = nodes.find(({ attributes }) => attributes.id === live.attributes["dc-uuid"])?.attributes.uname;
  if (!dc) return;
  const query = ["--query", "--no-children", `--node=${dc}`];
  const { stdout } = await runCommand("cibadmin", query, { timeoutMs: 5000 }).catch((error) => {
    // A DC that has left does not answer. A later attempt asks its successor.
    const isSilent = error instanceof ProblemError && error.problem.code === "command.timeout";
    throw isSilent ? cibChanged(epochOf(live), "?") : error;
  });
  const onDc = parseXml(stdout);
  if (isNewer(onDc, live)) throw cibChanged(epochOf(live), epochOf(onDc));
}

/** Verifies and puts in a whole CIB, built on the live one; Pacemaker refuses it when that has moved on. */
export async function applyCib(xml: string, live: string): Promise<void> {
  await Promise.all([verifyCib(xml, live), requireNotBehindDc(parseXml(live))]);
  await runCommand("cibadmin", ["--replace", "--xml-pipe"], { input: xml, timeoutMs: 30_000 }).catch(
    (error) => {
      const stderr = error instanceof ProblemError ? (error.problem.detail.command?.stderr ?? "") : "";
      // CIB_R/-205 "Update was older than existing configuration".
      if (/older than existing/i.test(stderr)) throw cibChanged(epochOf(parseXml(xml)), "?");
      throw error;
    },
  );
}
