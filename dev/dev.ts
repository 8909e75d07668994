import { watch } from "node:fs";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { openFleet } from "@/bench/scale/fleet";
import { readRecording } from "@/bench/scale/recording";
import { Traffic } from "@/bench/scale/traffic";
import { run } from "@/lab/stand/build";
import { ConsoleClient } from "@/lab/stand/console-client";
import { ConsoleProcess } from "@/lab/stand/console-process";
import { installPostgres } from "@/server/database/install-postgres";

/** `npm run dev`: the console from its sources, with hot reload and recorded clusters. It needs neither root nor a lab. */
const CLUSTERS = 2;
const { values: options } = parseArgs({
  options: { port: { type: "string", default: "3000" }, data: { type: "string", default: "data/dev" } },
});
const generate = () => run("npm", ["run", "--silent", "generate"], console.log);
const report = (thrown: unknown) => console.error(thrown instanceof Error ? thrown.message : thrown);

async function develop(): Promise<void> {
  // Recorded clusters must never get into a real console's database.
  delete process.env.DATABASE_URL;
  await Promise.all([generate(), installPostgres(console.log)]);
  console.log("Starting the console");
  const server = await ConsoleProcess.start({
    dataDir: resolve(options.data),
    address: "127.0.0.1",
    port: Number(options.port),
    program: "server/start/main.ts",
    settings: {
      NODE_ENV: "development",
      NODE_OPTIONS: "--import tsx",
      UNDERSTUDY_DEV: "1",
      UNDERSTUDY_AGENT_BIND: "127.0.0.1",
      // Not below .next, which the packages contain.
      UNDERSTUDY_NEXT_DIR: ".next-dev",
    },
  });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.on(signal, () => void server.stop().then(() => process.exit(0)));

  const recording = await readRecording();
  // Only the first start needs a session, to adopt the clusters. Later the password may have been changed.
  const client = await server.signIn().catch(() => new ConsoleClient(server.url));
  const fleet = await openFleet(server, client, recording, CLUSTERS);
  new Traffic(fleet, recording);
  for (const folder of ["docs/manual/en", "docs/manual/zh", "docs/reference"])
    watch(folder, () => void generate().catch(report));

  console.log(`
  ${server.url}    user admin, first password ${server.password}
  The first page takes a while to compile. Log: ${server.logFile}

  f Enter   replay a node's crash and the failover
  r Enter   restart the console, after a change of server code
  Ctrl-C    stop
`);
  for await (const line of createInterface({ input: process.stdin })) {
    if (line.trim() === "f") fleet.find(({ isIdle }) => isIdle)?.failOver();
    if (line.trim() === "r") await restart(server).catch(report);
  }
}

async function restart(server: ConsoleProcess): Promise<void> {
  await server.stop();
  await generate();
  await server.start();
  console.log("Restarted");
}

await develop().catch((thrown) => {
  report(thrown);
  process.exit(1);
});
