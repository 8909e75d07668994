import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort } from "@/lab/stand/console-process";
import { eventually } from "@/server/testing/console-under-test";

interface Sample {
  metric: Record<string, string>;
  value: [number, string];
}

/** A real Prometheus on this machine's loopback address that scrapes one console every second. */
export class PrometheusUnderTest {
  private constructor(
    private readonly url: string,
    private readonly folder: string,
    private readonly child: ChildProcess,
  ) {}

  /** `programs`: the folder of its program. `console`: address and port. `rules`: alert rules. */
  static async start(
    programs: string,
    { console: target, token, rules }: { console: string; token: string; rules: string },
  ): Promise<PrometheusUnderTest> {
    const folder = await mkdtemp(join(tmpdir(), "understudy-prometheus-"));
    await writeFile(join(folder, "token"), `${token}\n`, { mode: 0o600 });
    await writeFile(join(folder, "rules.yaml"), rules);
    const job = {
      job_name: "understudy",
      authorization: { credentials_file: "token" },
      static_configs: [{ targets: [target] }],
    };
    const config = {
      global: { scrape_interval: "1s", evaluation_interval: "1s" },
      rule_files: ["rules.yaml"],
      scrape_configs: [job],
    };
    // JSON is YAML too.
    await writeFile(join(folder, "prometheus.yml"), JSON.stringify(config));
    const address = `127.0.0.1:${await freePort()}`;
    const child = spawn(
      join(programs, "prometheus"),
      [
        `--config.file=${join(folder, "prometheus.yml")}`,
        `--storage.tsdb.path=${join(folder, "data")}`,
        `--web.listen-address=${address}`,
        "--log.level=error",
      ],
      { stdio: ["ignore", "ignore", "inherit"] },
    );
    const started = new PrometheusUnderTest(`http://${address}`, folder, child);
    const isReady = () =>
      fetch(`http://${address}/-/ready`).then(
        ({ ok }) => ok,
        () => false,
      );
    await eventually("Prometheus is ready", isReady, 20).catch(async (thrown) => {
      await started.stop();
      throw thrown;
    });
    return started;
  }

  /** What a query answers now. Throws if Prometheus refuses it. */
  async query(query: string): Promise<Sample[]> {
    const answer = await fetch(`${this.url}/api/v1/query?${new URLSearchParams({ query })}`);
    const { status, error, data } = await answer.json();
    if (status !== "success") throw new Error(`${query}: ${error}`);
    return data.result;
  }

  async stop(): Promise<void> {
    if (this.child.exitCode === null && this.child.signalCode === null) {
      const ended = once(this.child, "exit");
      this.child.kill("SIGTERM");
      await ended;
    }
    await rm(this.folder, { recursive: true, force: true });
  }
}
