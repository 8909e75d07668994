import type { LedgerClient } from "@/bench/disks/ledger-client";
import { type PostgresqlPair, SLOW } from "@/bench/disks/postgresql-pair";
import type { Lab, LabHost } from "@/lab/lab";
import { until } from "@/lab/stand/until";
import { SwitchControl } from "@/lab/switch-control";

/** The lines of the survivor's journal that end a phase. */
const milestones = {
  membership: /A new membership .* was formed. Members left/,
  fenced: /Operation '\w+' targeting .*: OK/,
  promoting: /Requesting local execution of promote operation/,
  promoted: /Result of promote operation .*: ok/,
  mounted: /Result of start operation for Data-Files .*: ok/,
  address: /Result of start operation for Data-Address .*: ok/,
};

export interface Crash {
  /** Since the crash. `written`: the next acknowledged write. */
  ms: { written: number } & Record<string, number>;
  journal: string[];
}

/** Switches both nodes on, and waits until either could take over. */
export async function restorePair({ name, hosts }: PostgresqlPair): Promise<void> {
  for (const host of hosts) await host.start();
  for (const host of hosts) await host.booted();
  for (const host of hosts)
    await until(`${name}: both copies are complete`, 240, async () =>
      (await host.run(["cat", "/proc/drbd"])).includes("UpToDate/UpToDate"),
    );
  for (const host of hosts) {
    await until(
      `${name}: DRBD's handler bars no node`,
      60,
      async () => !(await host.run(["cibadmin", "--query", "--scope", "constraints"])).includes("drbd-fence"),
    );
    await host.run(["crm_resource", "--wait"], SLOW);
    await host.run(["sync"], SLOW);
  }
}

/** Crashes the owner under a writing client, and leaves it off. */
export function crashOwner(lab: Lab, { hosts }: PostgresqlPair, client: LedgerClient): Promise<Crash> {
  return client.during(async () => {
    await client.waitForWrites(100);
    const roles = await Promise.all(hosts.map((host) => host.run(["drbdadm", "role", "Data"])));
    const [owner, survivor] = ["Primary", "Secondary"].map((role) =>
      hosts.find((_, i) => roles[i]?.startsWith(role)),
    );
    if (!owner || !survivor) throw new Error(`the disk's roles are ${roles.join(", ")}`);
    const crashedAt = Date.now();
    await owner.crash();
    const written = (await client.waitForWrites(1)) - crashedAt;
    await new SwitchControl(lab).press(owner.name, "off");
    const journal = await journalSince(survivor, crashedAt);
    const reached = Object.entries(milestones).map(([name, pattern]) => {
      const seconds = Number.parseFloat(journal.find((line) => pattern.test(line)) ?? "");
      return [name, Math.round(seconds * 1000 - crashedAt)] as const;
    });
    return { ms: { ...Object.fromEntries(reached), written }, journal };
  });
}

const journalSince = async (host: LabHost, at: number): Promise<string[]> =>
  (await host.run(["journalctl", "--output=short-unix", `--since=@${Math.floor(at / 1000)}`])).split("\n");
