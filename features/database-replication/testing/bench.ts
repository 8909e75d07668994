import { cp, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect } from "vitest";
import { answerOf } from "@/features/database-replication/agent/ask-resource-agent";
import { hazardPhrase, hazardsOf } from "@/features/database-replication/model/hazards";
import {
  type CopyReport,
  copyReportSchema,
  type Engine,
  inspectionSchema,
  type Mode,
  type ReplicatedDatabase,
  sourceSchema,
} from "@/features/database-replication/protocol";
import { requireCopyable } from "@/features/database-replication/server/database-checks";
import { concludeDatabase } from "@/features/database-replication/server/database-state";
import { BenchNode, engineLayers } from "@/features/database-replication/testing/bench-node";
import { pastScript } from "@/lab/database-pasts/past";
import { command } from "@/lab/run-command";
import { sqlDialects } from "@/lab/stand/sql-dialects";

const FEATURE = "features/database-replication";
const AGENT = "/usr/lib/ocf/resource.d/understudy/database";
const PROMOTED = 8;
const ACTION_TIMEOUT_MS = 300_000;
const starts = {
  postgresql: "pg_ctlcluster --skip-systemctl-redirect $(ls /etc/postgresql) main start",
  mariadb: `install -d -o mysql /run/mysqld; setsid mariadbd --user=mysql >>/var/log/journal.log 2>&1 </dev/null &
    timeout 120 sh -c 'until mariadb-admin ping; do sleep 0.2; done'`,
};

/**
 * The real resource agent and a real database on two or three nodes. The test calls the actions in Pacemaker's place, and
 * the console's own functions judge the answers.
 */
export class Bench {
  mode: Mode = "synchronous";
  admitsClients = true;
  primary: BenchNode | null = null;
  readonly alpha: BenchNode;
  readonly bravo: BenchNode;
  readonly charlie: BenchNode;
  readonly nodes: BenchNode[];
  /** The network's bridge and the client are here. */
  readonly client: BenchNode;
  readonly #started = new Set<BenchNode>();
  readonly #acknowledged: number[] = [];

  private constructor(
    readonly engine: Engine,
    private readonly folder: string,
    layers: string,
    count: number,
  ) {
    const node = (name: string) => new BenchNode(name, folder, layers);
    [this.alpha, this.bravo, this.charlie, this.client] = [
      node("alpha"),
      node("bravo"),
      node("charlie"),
      node("client"),
    ];
    this.nodes = [this.alpha, this.bravo, this.charlie].slice(0, count);
  }

  /** alpha has the database `shop`. `revision`: of the resource agent, instead of the working tree's. */
  static async open(
    engine: Engine,
    count = 2,
    revision = process.env.DATABASE_AGENT_REVISION,
  ): Promise<Bench> {
    const bench = new Bench(
      engine,
      await mkdtemp(join(tmpdir(), "database-bench-")),
      await engineLayers(),
      count,
    );
    await bench.client.boot();
    await bench.sh(
      bench.client,
      "ip link add lan up address 02:00:00:00:00:99 type bridge; ip address add 192.0.2.99/24 dev lan",
    );
    await writeFile(
      join(bench.folder, "shared/members"),
      bench.nodes.map(({ name }) => `${name}\n`).join(""),
    );
    await cp(`${FEATURE}/testing/bench-stand-in.sh`, join(bench.folder, "shared/stand-in"));
    for (const node of bench.nodes) {
      await bench.boot(node);
      await bench.sh(
        node,
        "for tool in attrd_updater crm_mon cibadmin systemctl systemd-cat; do cp /run/bench/stand-in /usr/sbin/$tool; done",
      );
      await bench.installAgent(node, revision);
    }
    await Promise.all(bench.nodes.map((node) => bench.sh(node, starts[engine])));
    await bench.sql(bench.alpha, `${sqlDialects[engine].seed} create table orders (id int primary key);`);
    return bench;
  }

  async close(): Promise<void> {
    await Promise.all([...this.nodes, this.client].map((node) => node.crash()));
    await rm(this.folder, { recursive: true });
  }

  async installAgent(node: BenchNode, revision?: string): Promise<void> {
    const file = join(this.folder, "shared/agent.tar");
    await command(
      revision
        ? ["git", "archive", "--output", file, revision, `${FEATURE}/agent`, "agent"]
        : ["tar", "--create", "--file", file, `${FEATURE}/agent`, "agent/python"],
    );
    await this.sh(
      node,
      `cd $(mktemp -d); tar xf /run/bench/agent.tar; lib=/usr/lib/ocf/lib/understudy; mkdir -p agent/python $lib
      cp -r ${FEATURE}/agent/ocf-lib/. agent/python/. $lib; install -D ${FEATURE}/agent/ocf/database ${AGENT}
      python3 -m compileall -fq $lib`,
    );
  }

  addressOf(node: BenchNode): string {
    return `192.0.2.${this.nodes.indexOf(node) + 1}`;
  }

  async boot(node: BenchNode): Promise<void> {
    await node.boot();
    const hardware = `02:00:00:00:00:0${this.nodes.indexOf(node) + 1}`;
    const peer = `peer eth0 address ${hardware} netns ${node.pid}`;
    await command(`ip link add ${node.name} netns ${this.client.pid} type veth ${peer}`.split(" "));
    await this.sh(this.client, `ip link set ${node.name} master lan up`);
    await this.sh(
      node,
      `ip address add ${this.addressOf(node)}/24 dev eth0; ip link set eth0 up
      install -d -o postgres -g postgres /run/postgresql`,
    );
  }

  /** The cable goes first, so the node sends nothing more. */
  async crash(node: BenchNode): Promise<void> {
    await this.sh(this.client, `ip link delete ${node.name}`);
    await node.crash();
    this.#forget(node);
  }

  /** With the helpers of the table of pasts. */
  sh(node: BenchNode, script: string): Promise<string> {
    return node
      .run(["sh", "-e"], { input: `{ ${pastScript(this.engine, script)}\n} </dev/null` })
      .then((text) => text.trim());
  }

  sql(node: BenchNode, input: string): Promise<string> {
    return node.run(sqlDialects[this.engine].local, { input }).then((text) => text.trim());
  }

  /** Killed at its timeout, as Pacemaker does. @throws Error with the exit reason */
  async act(node: BenchNode, action: string, more: Record<string, string> = {}, input = ""): Promise<string> {
    const { engine, mode } = this;
    const values = {
      engine,
      mode,
      CRM_meta_on_node: node.name,
      CRM_meta_timeout: ACTION_TIMEOUT_MS,
      ...(action === "monitor" && { CRM_meta_interval: 2000 }),
      ...more,
    };
    const environment = Object.entries(values).map(([name, value]) => `OCF_RESKEY_${name}=${value}`);
    const { code, stdout, stderr } = await node.exec(
      ["OCF_RESOURCE_INSTANCE=Shop", ...environment, "prlimit", "--nofile=1024:", AGENT, action],
      { input, timeoutMs: Number(values.CRM_meta_timeout) },
    );
    if (code !== (action === "monitor" && node === this.primary ? PROMOTED : 0))
      throw new Error(`${action} on ${node.name} ended with ${code}: ${stderr}`);
    return stdout;
  }

  async ask(node: BenchNode, request: string, more: object = {}): Promise<object> {
    const input = { engine: this.engine, node: node.name, ...more };
    return answerOf(await this.act(node, request, {}, JSON.stringify(input)), input);
  }

  /** @throws ProblemError as the set-up does */
  async inspect(wanted?: string): Promise<string | undefined> {
    const source = inspectionSchema.parse(await this.ask(this.alpha, "inspect", { instance: wanted }));
    const { instance, needs } = source;
    const found = new Map([["alpha", source]]);
    for (const node of this.nodes.slice(1))
      found.set(node.name, inspectionSchema.parse(await this.ask(node, "inspect", { instance, needs })));
    requireCopyable(found, "alpha");
    return instance;
  }

  async setUp(wanted?: string): Promise<void> {
    const instance = await this.inspect(wanted);
    const nodes = Object.fromEntries(this.nodes.map((node) => [node.name, this.addressOf(node)]));
    for (const node of this.nodes)
      await this.ask(node, "prepare", {
        source: "alpha",
        instance,
        nodes,
        clients: "192.0.2.0/24",
        admitsClients: this.admitsClients,
        password: "5e".repeat(16),
      });
    await this.ask(this.alpha, "hand-over");
    await this.bringBack(...this.nodes);
  }

  async start(...nodes: BenchNode[]): Promise<void> {
    for (const node of nodes) {
      if (!node.isOn) await this.boot(node);
      await this.act(node, "start");
      this.#started.add(node);
    }
    await this.#notify("post", "start");
  }

  async stop(...nodes: BenchNode[]): Promise<void> {
    for (const node of nodes) {
      await this.act(node, "stop");
      this.#forget(node);
    }
  }

  async restart(...nodes: BenchNode[]): Promise<void> {
    await this.stop(...nodes);
    await this.start(...nodes);
  }

  /** Starts the nodes, and waits until the database is protected. */
  async bringBack(...nodes: BenchNode[]): Promise<void> {
    await this.start(...nodes);
    await this.protected();
  }

  /** Stops the standby, and waits until commits no longer wait for it. */
  async stopStandby(): Promise<void> {
    const { primary, standby } = this.roles();
    await this.stop(standby);
    await this.until(async () => (await this.report(primary)).waitsFor?.length === 0);
  }

  async switchTo(node: BenchNode): Promise<void> {
    if (this.primary) await this.act(this.primary, "demote", { CRM_meta_notify_promote_uname: node.name });
    await this.act(node, "promote");
    this.primary = node;
    await this.#notify("post", "promote");
  }

  /** As Repair Database does. */
  async repair(): Promise<void> {
    const { primary, standby } = this.roles();
    await this.ask(primary, "repair");
    const { shared } = sourceSchema.parse(await this.ask(primary, "describe"));
    await this.ask(standby, "repair", { shared });
  }

  roles(): { primary: BenchNode; standby: BenchNode } {
    if (!this.primary) throw new Error("there is no primary");
    return { primary: this.primary, standby: this.primary === this.alpha ? this.bravo : this.alpha };
  }

  async report(node: BenchNode): Promise<CopyReport> {
    return copyReportSchema.parse(
      JSON.parse(await node.readFile(`/run/understudy-databases/${this.engine}.json`)),
    );
  }

  /** How the node last became a standby. */
  async rejoinOf(node: BenchNode) {
    return (await this.report(node)).rejoin?.how;
  }

  /** The ids of the database's processes, without zombies. */
  servers(node: BenchNode): Promise<string> {
    return this.sh(node, "pgrep --runstates R,S,D,T --exact 'postgres|mariadbd' || true");
  }

  /** Promotes the node with the best score if there is no primary, and monitors all. Returns what the console would show. */
  async round(): Promise<ReplicatedDatabase & { sentences: string }> {
    if (!this.primary && (await this.#best())) {
      await this.#notify("pre", "promote");
      const best = await this.#best();
      if (best) await this.switchTo(best);
    }
    const witnessed = [];
    for (const node of this.#started) {
      await this.act(node, "monitor");
      witnessed.push({
        node: node.name,
        role: node === this.primary ? ("primary" as const) : ("standby" as const),
        report: await this.report(node),
      });
    }
    const shown = concludeDatabase(
      { name: "Shop", engine: this.engine, mode: this.mode, groups: [] },
      witnessed,
    );
    const errors = witnessed.flatMap(({ report }) => report.error ?? []);
    return {
      ...shown,
      sentences: [...hazardsOf(shown.copies).map((each) => hazardPhrase(each).fallback), ...errors].join(
        "\n",
      ),
    };
  }

  /** An action that fails ends the test. */
  async until(isWanted: (shown: Awaited<ReturnType<Bench["round"]>>) => unknown, seconds = 150) {
    for (const deadline = performance.now() + seconds * 1000; ; await pause(500)) {
      const shown = await this.round();
      if (await isWanted(shown)) return shown;
      if (performance.now() > deadline || shown.copies.some(({ report }) => (report?.failures ?? 0) > 3)) {
        const logs = "tail -qn 8 /var/log/journal.log /var/log/postgresql/* || true";
        const tails = await Promise.all([...this.#started].map((node) => this.sh(node, logs)));
        throw new Error(
          `not reached: ${isWanted}\n${shown.state}: ${shown.sentences}\n${JSON.stringify(shown.copies.map(({ node, lagSeconds, report }) => [node, report?.role, report?.isEligible, lagSeconds]))}\n${tails.join("\n\n")}`,
        );
      }
    }
  }

  /** With an older resource agent, the console promises nothing. */
  protected() {
    return this.until(
      ({ state, copies }) =>
        (state === "protected" || copies.some(({ report }) => !report?.hazards)) &&
        copies.filter(({ canTakeOver }) => canTakeOver).length === copies.length - 1,
    );
  }

  /** As a client of the primary. */
  async query(input: string): Promise<string> {
    const argv = sqlDialects[this.engine].remote(this.addressOf(this.roles().primary));
    return (await this.client.run(argv, { input, timeoutMs: 60_000 })).trim();
  }

  async write(rows: number): Promise<void> {
    const ids = Array.from({ length: rows }, (_, at) => this.#acknowledged.length + at + 1);
    await this.query(ids.map((id) => `insert into orders values (${id});`).join("\n"));
    this.#acknowledged.push(...ids);
  }

  async lostRows(): Promise<number> {
    const present = new Set((await this.query("select id from orders")).split("\n").map(Number));
    return this.#acknowledged.filter((id) => !present.has(id)).length;
  }

  /** The stream is cut first, so a commit that does not wait is lost. The crashed node rejoins. */
  async expectToSurviveCrash(): Promise<void> {
    const { primary, standby } = this.roles();
    await this.write(20);
    await this.sh(
      primary,
      `nft 'add table ip cut; add chain ip cut out { type filter hook output priority 0; }
      add rule ip cut out ip daddr ${this.addressOf(standby)} drop'`,
    );
    const id = -this.#acknowledged.length;
    const argv = ["timeout", "2", ...sqlDialects[this.engine].remote(this.addressOf(primary))];
    if ((await this.client.exec(argv, { input: `insert into orders values (${id})` })).code === 0)
      this.#acknowledged.push(id);
    await this.crash(primary);
    await this.until(() => this.primary);
    expect(await this.lostRows()).toBe(0);
    await this.bringBack(primary);
  }

  async #best(): Promise<BenchNode | undefined> {
    const scored = await Promise.all(
      [...this.#started].map(async (node) => ({ node, score: Number(await node.attribute("master-Shop")) })),
    );
    return scored.filter(({ score }) => score > 0).sort((one, other) => other.score - one.score)[0]?.node;
  }

  async #notify(type: string, operation: string): Promise<void> {
    const event = { CRM_meta_notify_type: type, CRM_meta_notify_operation: operation };
    await Promise.all([...this.#started].map((node) => this.act(node, "notify", event)));
  }

  #forget(node: BenchNode): void {
    this.#started.delete(node);
    if (this.primary === node) this.primary = null;
  }
}
