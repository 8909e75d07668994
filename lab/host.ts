import { existsSync } from "node:fs";
import { readFile, statfs } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { ControlGroup } from "@/lab/control-group";
import { type DebianCache, offerPackages } from "@/lab/debian-root";
import { enterHost } from "@/lab/enter-host";
import { lockFolder } from "@/lab/folder-lock";
import { DISK_BYTES, prepareHostDisk } from "@/lab/host-disk";
import { folderOf, type LabRecord, readRecord, writeRecord } from "@/lab/lab-record";
import { addressOf, controlGroupOf, firstNetworks, type NetworkName } from "@/lab/layout";
import { setCable, unwireHost, unwireNetwork, wireHost, wireNetwork } from "@/lab/network";
import { type CommandResult, command, tryCommand } from "@/lab/run-command";
import { startProcessOne } from "@/lab/start-process-one";

/**
 * A server of a lab: its own namespaces, its own Debian root, systemd as process 1. {@link UmlHost}, a host with its own
 * kernel, overrides the `protected` members.
 */
export class LabHost {
  /** Limits that hold on a busy machine too. */
  protected readonly patience = { answerMs: 500, upSeconds: 60 };

  constructor(
    protected readonly lab: { name: string; index: number },
    readonly name: string,
    protected readonly cache: DebianCache,
  ) {}

  get addresses(): Record<NetworkName, string> {
    const { index } = this.lab;
    const on = (network: NetworkName) => addressOf(index, network, this.name);
    return { public: on("public"), private: on("private"), spare: on("spare") };
  }

  /** Only stand-ins have another than apt. */
  get packageManager(): "apt" | "dnf" | "zypper" {
    const has = (program: string) => existsSync(join(this.cache.cluster, "usr/bin", program));
    return (["dnf", "zypper"] as const).find(has) ?? "apt";
  }

  protected get folder(): string {
    return join(folderOf(this.lab.name), this.name);
  }

  /** Runs a program in the host as root, with a plain environment. Default deadline 30 s. */
  async exec(argv: string[], options: { timeoutMs?: number; input?: string } = {}): Promise<CommandResult> {
    const pid = await (await this.group()).processOne();
    if (pid === null) throw new Error(`${this.name} is off`);
    return tryCommand([...enterHost(pid), ...argv], options);
  }

  /** Like exec; throws with the program's output when it fails. Returns its stdout. */
  async run(argv: string[], options: { timeoutMs?: number; input?: string } = {}): Promise<string> {
    const result = await this.exec(argv, options);
    if (result.code === 0) return result.stdout;
    const said = [result.stdout, result.stderr]
      .map((text) => text.trim())
      .filter(Boolean)
      .join("\n")
      .slice(-3000);
    throw new Error(`${this.name}: ${argv.join(" ").slice(0, 300)} ended with ${result.code}: ${said}`);
  }

  /** Writes a file in the host, and creates its folder if necessary. */
  async writeFile(path: string, text: string, mode = 0o644): Promise<void> {
    // install cannot read /dev/stdin here: it is a socket, which cannot be opened by name.
    await this.run(["install", "-D", "-m", mode.toString(8), "/dev/null", path]);
    await this.run(["dd", `of=${path}`, "status=none"], { input: text });
  }

  async running(): Promise<boolean> {
    return (await (await this.group()).processOne()) !== null;
  }

  /** Cuts the power; the disk stays. */
  crash(): Promise<void> {
    return this.#switchPower(() => this.powerOff());
  }

  /** Power on; resolves as soon as process 1 runs. {@link booted} waits for the rest. */
  start(): Promise<void> {
    return this.#switchPower(() => this.powerOn());
  }

  /** A test and the power switch, which is another process, may do it at the same time. */
  async #switchPower(work: () => Promise<void>): Promise<void> {
    const release = await lockFolder(`${this.folder}.power`, 300);
    await work().finally(release);
  }

  /**
   * Kills every process and disconnects the networks. The processes are frozen first. Otherwise they would notice the
   * missing adapters or say goodbye to their peers, which a server without power cannot.
   */
  protected async powerOff(): Promise<void> {
    const group = await this.group();
    if (group.exists) await group.freeze(true);
    await unwireHost(this.lab.index, this.name);
    await group.kill();
    await group.remove();
  }

  protected async powerOn(): Promise<void> {
    if (await this.running()) return;
    const record = await this.record();
    const unplugged = record.unplugged
      .filter((cable) => cable.host === this.name)
      .map((cable) => cable.network);
    await unwireHost(this.lab.index, this.name);
    await this.prepareDisk();
    await wireHost(this.lab.index, this.name, unplugged);
    const group = await this.group();
    await group.remove();
    await group.make();
    const lower = record.hosts.find((host) => host.name === this.name)?.clusterPackages
      ? this.cache.cluster
      : this.cache.base;
    const child = await startProcessOne({
      name: this.name,
      folder: this.folder,
      index: this.lab.index,
      controlGroup: group.path,
      lower,
      packages: this.cache.packages,
      sharedDisks: record.sharedDisks.map((disk) => disk.number),
    });
    for (const deadline = performance.now() + 15_000; !(await this.running()); await pause(10)) {
      if (performance.now() > deadline || child.exitCode !== null) {
        const said = await readFile(join(this.folder, "boot.log"), "utf8").catch(() => "");
        throw new Error(`${this.name} does not start: ${said.trim().slice(-500)}`);
      }
    }
    // Cables changed during the start are only in the record so far.
    const now = await this.record();
    for (const network of firstNetworks)
      await setCable(this.lab.index, network, this.name, !isUnplugged(now, this.name, network));
  }

  /** Waits until systemd has started everything. Units that match the pattern `mayFail` are reset if they have failed. */
  async booted(mayFail?: string): Promise<void> {
    const { answerMs, upSeconds } = this.patience;
    for (const deadline = performance.now() + upSeconds * 1000; ; await pause(50)) {
      // Asked too early, systemctl waits forever: hence a short deadline and a retry.
      const asked = this.exec(["systemctl", "is-system-running"], { timeoutMs: answerMs });
      const state = (await asked.catch(() => null))?.stdout.trim();
      if (state === "running") return;
      if (state === "degraded") {
        if (mayFail) await this.run(["systemctl", "reset-failed", mayFail]);
        const failed = await this.run(["systemctl", "--failed", "--plain", "--no-legend"]);
        if (failed.trim() === "") return;
        throw new Error(`${this.name} started with failed units: ${failed.trim()}`);
      }
      if (performance.now() > deadline)
        throw new Error(`${this.name} is not up after ${upSeconds} s (${state ?? "no answer"})`);
    }
  }

  async freeze(): Promise<void> {
    await (await this.group()).freeze(true);
  }

  async thaw(): Promise<void> {
    await (await this.group()).freeze(false);
  }

  async unplug(network: NetworkName): Promise<void> {
    await this.#setCable(network, false);
  }

  async plug(network: NetworkName): Promise<void> {
    await this.#setCable(network, true);
  }

  /** The file that lists the processes in systemd's own control group, with this machine's pids. Missing while the host is off. */
  async firstProcessesFile(): Promise<string> {
    return (await this.group()).firstProcessesFile;
  }

  /** All its processes, with this machine's pids. */
  async processes(): Promise<number[]> {
    return (await this.group()).processes();
  }

  /** Makes its disk, which holds /var and /etc, full (or normal again). */
  async fillDisk(full: boolean): Promise<void> {
    const used = await statfs(this.folder);
    const bytes = full ? (used.blocks - used.bfree) * used.bsize : DISK_BYTES;
    await this.resizeDisk(bytes);
  }

  /** Only for hosts on the machine's kernel, whose disk is a tmpfs. */
  async resizeDisk(bytes: number): Promise<void> {
    await command(["mount", "-o", `remount,size=${bytes}`, this.folder]);
  }

  /** Lets it install Debian packages besides those of offered-packages.ts. */
  async offer(packages: readonly string[]): Promise<void> {
    await offerPackages(packages, (await this.record()).suite, this.cache);
  }

  /** What it had from its first start (prepared-host.ts). */
  async prepared(): Promise<LabRecord["hosts"][number]["prepared"]> {
    return (await this.record()).hosts.find(({ name }) => name === this.name)?.prepared;
  }

  /** Replaces the disks of a host that is off by those of a blank one. */
  async replaceDisks(): Promise<void> {
    await command(["umount", "--lazy", this.folder]);
    const record = await this.record();
    const hosts = record.hosts.map((host) =>
      host.name === this.name ? { ...host, prepared: undefined } : host,
    );
    await writeRecord({ ...record, hosts });
  }

  /** Shared disks as the host sees them. */
  async sharedDisks(): Promise<string[]> {
    return (await this.record()).sharedDisks.map((_, disk) => `/dev/shared${disk}`);
  }

  protected group(): Promise<ControlGroup> {
    return ControlGroup.named(controlGroupOf(this.lab.index, this.name));
  }

  protected async record(): Promise<LabRecord> {
    const record = await readRecord(this.lab.name);
    if (!record) throw new Error(`the lab ${this.lab.name} is down`);
    return record;
  }

  async #setCable(network: NetworkName, plugged: boolean): Promise<void> {
    const record = await this.record();
    const others = record.unplugged.filter((cable) => cable.host !== this.name || cable.network !== network);
    await writeRecord({ ...record, unplugged: plugged ? others : [...others, { host: this.name, network }] });
    if (await this.running()) await this.switchCable(network, plugged);
  }

  protected async switchCable(network: NetworkName, plugged: boolean): Promise<void> {
    await setCable(this.lab.index, network, this.name, plugged);
  }

  /** Connects the running host to a network that was added later. */
  async wire(network: NetworkName): Promise<void> {
    await wireNetwork(this.lab.index, network, this.name, true);
  }

  async unwire(network: NetworkName): Promise<void> {
    await unwireNetwork(this.lab.index, network, this.name);
  }

  protected async prepareDisk(): Promise<void> {
    const layer = (await this.prepared())?.path;
    await prepareHostDisk(this.folder, this.lab.index, this.name, this.packageManager === "apt", layer);
  }
}

const isUnplugged = ({ unplugged }: LabRecord, host: string, network: NetworkName) =>
  unplugged.some((cable) => cable.host === host && cable.network === network);
