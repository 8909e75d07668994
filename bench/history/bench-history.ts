import { chmod, mkdtemp, rm } from "node:fs/promises";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { describeMachine } from "@/bench/failover/machine";
import { generateHistory } from "@/bench/history/generate-history";
import { writeReport } from "@/bench/report";
import { openFleet } from "@/bench/scale/fleet";
import { readRecording } from "@/bench/scale/recording";
import { ConsoleProcess } from "@/lab/stand/console-process";
import type { EndpointName } from "@/protocol/api";
import type { ClusterState } from "@/protocol/console-state";

const CLUSTERS = 2;
const WARM_UP_ROUNDS = 3;
const GOAL = 2;

type Request = [name: EndpointName, query?: Record<string, string>];
type Cleanup = () => Promise<unknown>;

/** What the screens ask for. */
function requestsOf({ id: clusterId, nodes, resources }: ClusterState): Record<string, Request> {
  const lastMonth = new Date(Date.now() - 31 * 86_400_000).toISOString().slice(0, 7);
  const node = Object.keys(nodes)[2] ?? "";
  const resource = Object.keys(resources).sort().at(-1) ?? "";
  return {
    dashboard: ["getState"],
    "events of a cluster": ["listEvents", { clusterId, limit: "200" }],
    "events of a quiet node": ["listEvents", { clusterId, node, limit: "200" }],
    "events of a quiet resource": ["listEvents", { clusterId, resource, limit: "200" }],
    operations: ["listOperations"],
    "operations of a cluster": ["listOperations", { clusterId }],
    "waiting operations": ["listOperations", { state: "waiting" }],
    history: ["listHistory"],
    incidents: ["listIncidents"],
    revisions: ["listRevisions", { limit: "100" }],
    "maintenance windows": ["listMaintenanceWindows", { limit: "20" }],
    "past clusters": ["listPastClusters", { limit: "50" }],
    audit: ["listAudit", { limit: "100" }],
    "availability of a month": ["getAvailability", { period: lastMonth }],
    "availability of the year": ["getAvailability", { period: String(new Date().getUTCFullYear()) }],
  };
}

/** Starts a console with this much history. Returns the requests to measure. */
async function consoleWith(years: number, cleanups: Cleanup[]) {
  const dataDir = await mkdtemp(join(tmpdir(), "understudy-history-"));
  cleanups.unshift(() => rm(dataDir, { recursive: true, force: true }));
  await chmod(dataDir, 0o755); // Postgres runs as its own user
  const settings = { UNDERSTUDY_AGENT_BIND: "127.0.0.1" };
  const server = await ConsoleProcess.start({ dataDir, address: "127.0.0.1", settings });
  cleanups.unshift(() => server.stop());
  const client = await server.signIn();
  for (const cluster of await openFleet(server, client, await readRecording(), CLUSTERS)) cluster.close();
  console.log(`generating ${years * 366} days of history`);
  await generateHistory(server, years * 366);
  await server.stop();
  await server.start();
  const [cluster] = Object.values((await client.state()).clusters);
  if (!cluster) throw new Error("the console has no cluster");
  return Object.entries(requestsOf(cluster)).map(([what, [name, query]]) => ({
    what,
    times: [] as number[],
    send: () => client.call(name, { params: { id: cluster.id }, query }),
  }));
}

const median = (times: number[] = []) => [...times].sort((a, b) => a - b)[Math.floor(times.length / 2)] ?? 0;

/** `npm run bench -- history`. Exits with 1 if a request takes more than twice as long as with one year. */
export async function benchHistory({ rounds, years }: { rounds: number; years: number }): Promise<void> {
  if (process.env.DATABASE_URL) throw new Error("the bench needs two embedded databases: unset DATABASE_URL");
  const cleanups: Cleanup[] = [];
  try {
    const small = await consoleWith(1, cleanups);
    const large = await consoleWith(years, cleanups);
    // In turns, so that the machine's load hits both alike.
    const inTurns = small.flatMap((request, index) => [request, large[index] ?? request]);
    for (let round = -WARM_UP_ROUNDS; round < rounds; round++)
      for (const { send, times } of inTurns) {
        const began = performance.now();
        await send();
        if (round >= 0) times.push(performance.now() - began);
      }
    const results = small.map(({ what, times }, index) => {
      const [one, many] = [median(times), median(large[index]?.times)];
      const rounded = (value: number) => Number(value.toFixed(2));
      return { what, oneYearMs: rounded(one), manyYearsMs: rounded(many), ratio: rounded(many / one) };
    });
    const missed = results.filter(({ ratio }) => ratio > GOAL).map(({ what }) => what);
    const machine = { ...(await describeMachine()), loadAverage: loadavg()[0] };
    console.table(results);
    console.log({ machine, missed });
    const report = { machine, rounds, years, results, missed };
    await writeReport("bench-history", report);
    if (missed.length > 0) process.exitCode = 1;
  } finally {
    for (const cleanup of cleanups) await cleanup();
  }
}
