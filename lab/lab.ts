import type { DebianCache } from "@/lab/debian-root";
import { LabHost } from "@/lab/host";
import { type LabRecord, readRecord, writeRecord } from "@/lab/lab-record";
import { gatewayOf, hostNames, POWER_SWITCH_PORT } from "@/lab/layout";
import {
  answerPings,
  heal,
  ignorePings,
  loseFrames,
  loseNoFrames,
  makeNetwork,
  partition,
  removeNetwork,
} from "@/lab/network";
import { takeDown } from "@/lab/take-down";
import { UmlHost } from "@/lab/uml/uml-host";

export { LabHost } from "@/lab/host";

/** Real hosts on this machine, on two networks, with a power switch. Made by {@link openLab}. */
export class Lab {
  constructor(
    private record: LabRecord,
    private readonly cache: DebianCache,
  ) {}

  get name(): string {
    return this.record.name;
  }

  get index(): number {
    return this.record.index;
  }

  /** This machine's address on the public network. */
  get gateway(): string {
    return gatewayOf(this.index);
  }

  get hosts(): LabHost[] {
    const { uml } = this.record;
    return this.record.hosts.map(({ name, sharesKernel }) =>
      uml && !sharesKernel
        ? new UmlHost(this.record, name, this.cache, uml)
        : new LabHost(this.record, name, this.cache),
    );
  }

  get powerSwitch(): { url: string; address: string; port: number; password: string } {
    const address = this.gateway;
    return {
      url: `http://${address}:${POWER_SWITCH_PORT}`,
      address,
      port: POWER_SWITCH_PORT,
      password: this.record.password,
    };
  }

  host(name: string): LabHost {
    const host = this.hosts.find((candidate) => candidate.name === name);
    if (!host)
      throw new Error(
        `the lab ${this.name} has no host ${name}; it has ${this.hosts.map((h) => h.name).join(", ")}`,
      );
    return host;
  }

  /** These hosts and the others (or only those in `from`) no longer reach each other, on any network. All still reach this machine. */
  async partition(hosts: string[], from?: string[]): Promise<void> {
    for (const name of hosts) this.host(name);
    await partition(this.index, hosts, from);
  }

  async heal(): Promise<void> {
    await heal(this.index);
  }

  /** Drops this percentage of the frames between hosts, on all networks; with `from`, only frames of that host. */
  async loseFrames(percent: number, from?: string): Promise<void> {
    if (from !== undefined) this.host(from);
    await loseFrames(this.index, percent, from);
  }

  async loseNoFrames(): Promise<void> {
    await loseNoFrames(this.index);
  }

  /** This machine, the hosts' gateway, ignores pings from these hosts: the network fails beyond their cables. */
  async ignorePings(hosts: string[]): Promise<void> {
    for (const name of hosts) this.host(name);
    await ignorePings(this.index, hosts);
  }

  async answerPings(): Promise<void> {
    await answerPings(this.index);
  }

  /** The shared disks as this machine sees them: /dev/loop7, … */
  get sharedDiskDevices(): string[] {
    return this.record.sharedDisks.map(({ device }) => device);
  }

  /** Adds a server and switches it on. `sharesKernel`: it runs on this machine's kernel, even if the others have their own. */
  async addHost(options: { clusterPackages?: boolean; sharesKernel?: boolean } = {}): Promise<LabHost> {
    const name = hostNames[this.record.hosts.length];
    if (!name) throw new Error(`a lab has at most ${hostNames.length} hosts`);
    const host = { ...options, name, clusterPackages: options.clusterPackages ?? true };
    const record = (await readRecord(this.name)) ?? this.record;
    this.record = { ...record, hosts: [...record.hosts, host] };
    await writeRecord(this.record);
    await this.host(name).start();
    await this.host(name).booted();
    return this.host(name);
  }

  /** Adds a third network with a cable to every server, also to those switched on later. */
  async addSpareNetwork(): Promise<void> {
    await makeNetwork(this.index, "spare");
    for (const host of this.hosts) {
      if (await host.running()) await host.wire("spare");
    }
  }

  /** Removes the third network and its adapters. */
  async removeSpareNetwork(): Promise<void> {
    for (const host of this.hosts) await host.unwire("spare");
    await removeNetwork(this.index, "spare");
  }

  /** Removes everything: processes, mounts, namespaces, cables, bridges, rules, loop devices. */
  async down(): Promise<void> {
    await takeDown(this.record.name, this.record.index);
  }
}
