import { readFile } from "node:fs/promises";

/** The Debian releases that the lab's hosts can run: 12 with Pacemaker 2.1, 13 with Pacemaker 3. */
export const suites = ["bookworm", "trixie"] as const;
/** Debian 11, with Pacemaker 2.0, is only for tests of older engines. */
export type DebianSuite = (typeof suites)[number] | "bullseye";

/** Hosts that behave like another distribution's, made from Debian's packages (lab/stand-ins/). */
export const standIns = ["el", "suse", "ubuntu"] as const;
export type StandIn = (typeof standIns)[number];
export const STAND_IN_BASIS: DebianSuite = "bookworm";

/** What the hosts of a lab run. */
export type Suite = DebianSuite | StandIn;
export const hostSuitesInWords = `Debian ${suites.join(" or ")}, or a stand-in (${standIns.join(", ")})`;

export const isStandIn = (suite: Suite): suite is StandIn => standIns.some((name) => name === suite);

/** Which of them a name means. Throws, naming those there are. */
export function suiteNamed(name: string): Suite {
  const suite = [...suites, ...standIns].find((candidate) => candidate === name);
  if (!suite) throw new Error(`the lab's hosts run ${hostSuitesInWords}, not ${JSON.stringify(name)}`);
  return suite;
}

/** What LAB_SUITE says; else this machine's own release if the hosts can run it; else the oldest. */
export async function defaultHostSuite(): Promise<Suite> {
  const wanted = process.env.LAB_SUITE;
  if (wanted) return suiteNamed(wanted);
  const own = codenameIn(await readFile("/etc/os-release", "utf8").catch(() => ""));
  return suites.find((candidate) => candidate === own) ?? suites[0];
}

/** The Debian release that such hosts run or are made from. */
export const releaseOf = (suite: Suite): DebianSuite => (isStandIn(suite) ? STAND_IN_BASIS : suite);

/** The Debian release of {@link defaultHostSuite}. */
export const defaultSuite = async (): Promise<DebianSuite> => releaseOf(await defaultHostSuite());

/** The release's code name in the text of an os-release file. */
export function codenameIn(osRelease: string): string | undefined {
  return /^VERSION_CODENAME=(\w+)$/m.exec(osRelease)?.[1];
}
