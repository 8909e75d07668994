import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describeMachine } from "@/bench/failover/machine";
import { quantile } from "@/bench/failover/quantile";
import { type Goal, printGoals } from "@/bench/goals";
import { writeReport } from "@/bench/report";
import { command } from "@/lab/run-command";
import { fetchPage } from "@/lab/stand/web-page";

const GIVE_UP_MS = 900_000;
/** The build installs Postgres there. The demo sees a private folder in its place. */
const WITH_OWN_POSTGRES = 'mount --mkdir --bind "$1" /var/lib/understudy && exec npm run demo';

/** Phase → text in the line of output that ends it. */
const PHASES = {
  packages: "build: ",
  "root and build": "console: starting",
  console: "servers: joining",
  join: "cluster: ",
  engine: "Apply the resources",
  resources: "Console ready",
};

interface Start {
  seconds: number;
  phases: Record<string, number>;
}

/** `npm run bench -- demo`: `npm run demo` in new clones of the last commit, first with empty caches. */
export async function benchDemo(options: { rounds: number; later: number }): Promise<void> {
  const first: Start[] = [];
  const later: Start[] = [];
  for (let round = 1; round <= options.rounds; round++) {
    const folder = await mkdtemp(join(tmpdir(), "demo-"));
    try {
      await chmod(folder, 0o711); // Postgres and apt run as other users.
      await mkdir(join(folder, "postgres"));
      await mkdir(join(folder, "tmp"));
      await chmod(join(folder, "tmp"), 0o1777);
      await command(["git", "clone", "--quiet", ".", join(folder, "clone")]);
      for (let count = 0; count <= options.later; count++) {
        const start = await timeStart(folder);
        (count === 0 ? first : later).push(start);
        console.log(`${round}/${options.rounds} start ${count + 1}: ${JSON.stringify(start)}`);
      }
    } finally {
      await rm(folder, { recursive: true, force: true, maxRetries: 10 });
    }
  }
  printGoals([goal("first start, median", first, 120), goal("later starts, median", later, 15)]);
  await writeReport("bench-demo", { ...(await describeMachine()), first, later });
}

const goal = (what: string, starts: readonly Start[], atMost: number): Goal => ({
  what,
  rounds: starts.length,
  measured: quantile(
    starts.map(({ seconds }) => seconds),
    0.5,
  ),
  unit: "s",
  limit: { atMost },
});

const inSeconds = (ms: number) => Math.round(ms / 100) / 10;

/** @throws Error if the demo ends early, or its group does not answer */
async function timeStart(folder: string): Promise<Start> {
  const began = performance.now();
  const script = ["sh", "-c", WITH_OWN_POSTGRES, "sh", join(folder, "postgres")];
  const demo = spawn("unshare", ["--mount", "--propagation=slave", ...script], {
    cwd: join(folder, "clone"),
    env: {
      ...process.env,
      UNDERSTUDY_LAB_CACHE: join(folder, "lab"),
      npm_config_cache: join(folder, "npm"),
      // It holds the cache of tsx.
      TMPDIR: join(folder, "tmp"),
    },
    stdio: ["ignore", "pipe", "inherit"],
    detached: true,
  });
  const closed = once(demo, "close");
  const interrupt = () => {
    if (demo.pid && demo.exitCode === null && demo.signalCode === null) process.kill(-demo.pid, "SIGINT");
  };
  const deadline = setTimeout(interrupt, GIVE_UP_MS);
  process.on("SIGINT", interrupt);
  try {
    const phases: Start["phases"] = {};
    let last = began;
    let seconds: number | null = null;
    for await (const line of createInterface({ input: demo.stdout })) {
      const [phase] =
        Object.entries(PHASES).find(([name, text]) => !(name in phases) && line.includes(text)) ?? [];
      if (phase) {
        phases[phase] = inSeconds(performance.now() - last);
        last = performance.now();
      }
      // The demo fetches more packages when it is ready. That must not run into the next start.
      if (seconds !== null && line.includes("servers can")) return { seconds, phases };
      const address = /answers at http:\/\/([\d.]+)\//.exec(line)?.[1];
      if (!address) continue;
      seconds = inSeconds(performance.now() - began);
      if (!(await fetchPage(address))?.startsWith("served by")) throw new Error(`${address} does not answer`);
    }
    throw new Error("the demo ended before it was ready");
  } finally {
    clearTimeout(deadline);
    demo.stdout.resume();
    interrupt();
    await closed;
    process.off("SIGINT", interrupt);
  }
}
