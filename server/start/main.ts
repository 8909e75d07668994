import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { readConfig } from "@/server/config";
import { startConsole } from "@/server/console";
import { keepPrograms } from "@/server/database/kept-programs";
import { createLog } from "@/server/log";
import { isCheckout, programFolder } from "@/server/program-folder";
import { type Ending, endAll, endOnSignals } from "@/server/shut-down";
import { holdBuild } from "@/server/start/held-build";
import { exitCodeOf, StartFault } from "@/server/start/start-fault";

/**
 * The console process: `node dist/server.mjs` and `understudy serve`, or its sources in `npm run dev`. It can be started
 * in any directory.
 */
const endings: Ending[] = [];
let log = createLog("info");
try {
  const config = readConfig(process.env);
  log = createLog(config.logLevel);
  endOnSignals(endings, log);
  const { version } = JSON.parse(await readFile(join(programFolder, "package.json"), "utf8"));
  const root = config.dev ? programFolder : await holdBuild(programFolder, endings);
  await startConsole(config, { root, version, screens: true }, endings, log);
  if (!config.databaseUrl && !isCheckout(programFolder)) await keepPrograms(config.dataDir, log);
} catch (thrown) {
  if (!(thrown instanceof StartFault)) log.fatal({ error: thrown }, "the console could not start");
  console.error(`The console could not start.\n${thrown instanceof Error ? thrown.message : thrown}`);
  await endAll(endings, log);
  process.exit(exitCodeOf(thrown));
}
