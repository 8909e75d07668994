import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { debianCache } from "@/lab/debian-root";
import { enterHost } from "@/lab/enter-host";
import { preparedHost } from "@/lab/prepared-host";
import { type CommandResult, command, tryCommand } from "@/lab/run-command";
import { defaultSuite } from "@/lab/suite";

const INIT = "features/database-replication/testing/bench-init.sh";
type Options = { input?: string; timeoutMs?: number };

/** A Debian root in private namespaces, without systemd. It has no link to the machine's network. */
export class BenchNode {
  pid = 0;
  #process: ChildProcess | null = null;

  constructor(
    readonly name: string,
    private readonly folder: string,
    private readonly layers: string,
  ) {}

  get isOn(): boolean {
    return this.#process !== null;
  }

  async boot(): Promise<void> {
    const shared = join(this.folder, "shared");
    await mkdir(join(shared, "nodes", this.name), { recursive: true });
    const init = [INIT, this.name, join(this.folder, this.name), this.layers, shared];
    const child = spawn("unshare", ["-muipn", "--kill-child", ...init], {
      stdio: ["pipe", "pipe", "inherit"],
    });
    await once(child.stdout, "data", { signal: AbortSignal.timeout(60_000) });
    this.pid = Number(await command(["pgrep", "--parent", String(child.pid)]));
    this.#process = child;
  }

  /** It counts as fenced at once. */
  async crash(): Promise<void> {
    const child = this.#process;
    if (!child) return;
    this.#process = null;
    child.stdin?.end();
    await once(child, "exit");
    await rm(join(this.folder, "shared/nodes", this.name), { recursive: true });
  }

  attribute(name: string): Promise<string | undefined> {
    return readFile(join(this.folder, "shared/nodes", this.name, name), "utf8").then(
      (text) => /value="(.*)"/.exec(text)?.[1],
      () => undefined,
    );
  }

  readFile(path: string): Promise<string> {
    return readFile(`/proc/${this.pid}/root${path}`, "utf8");
  }

  exec(argv: string[], options: Options = {}): Promise<CommandResult> {
    return tryCommand([...this.#enter(), ...argv], { timeoutMs: 600_000, ...options });
  }

  run(argv: string[], options: Options = {}): Promise<string> {
    return command([...this.#enter(), ...argv], { timeoutMs: 600_000, ...options });
  }

  #enter(): string[] {
    if (!this.isOn) throw new Error(`${this.name} is off`);
    return enterHost(this.pid);
  }
}

/** The layers of a root with both engines. */
export async function engineLayers(): Promise<string> {
  const cache = await debianCache(await defaultSuite(), console.log);
  const engines = ["postgresql", "mariadb-server", "mariadb-backup"];
  return `${await preparedHost("localhost", engines, { root: cache.cluster }, cache, console.log)}:${cache.cluster}`;
}
