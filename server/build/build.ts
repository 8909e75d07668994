import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { type BuildPart, isBuilt, sourceStamp, stampFile } from "@/server/build/build-stamp";
import { bundleCommandLine, bundleConsole } from "@/server/build/bundles";
import { installPostgres } from "@/server/database/install-postgres";

/**
 * `npm run build`: agent, console, command line and screens, each only when its sources changed since it was built last;
 * and Postgres, once.
 */
const parts: Record<BuildPart, () => Promise<unknown>> = {
  agent: () => program(["--import", "tsx", "agent/build.ts"]),
  server: () => bundleConsole("dist"),
  cli: () => bundleCommandLine("dist"),
  screens: () => program(["node_modules/next/dist/bin/next", "build"]),
};

const hasRpm = () => existsSync("dist/agent/understudy-agent.rpm");

await mkdir("dist", { recursive: true });
const postgres = installPostgres(console.log);
for (const part of Object.keys(parts) as BuildPart[]) {
  if (part === "agent" && !existsSync("agent/build.ts")) continue;
  if ((await isBuilt(part)) && (part !== "agent" || hasRpm())) continue;
  const began = Date.now();
  const stamp = sourceStamp(part);
  await parts[part]();
  await writeFile(stampFile(part), stamp);
  console.log(`${part}: built in ${((Date.now() - began) / 1000).toFixed(1)} s`);
}
await postgres;
if (!hasRpm())
  console.warn(
    "agent: built without its RPM, so only Debian and Ubuntu servers can join. Install rpmbuild (Debian's package rpm) and build again.",
  );

/** Runs Node on a script; its output is shown only when it fails. */
function program(args: string[]): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, args, {
      env: { ...process.env, NODE_ENV: "production", NEXT_TELEMETRY_DISABLED: "1" },
      stdio: ["ignore", "pipe", "pipe"],
    });
    let said = "";
    child.stdout.on("data", (chunk) => (said += chunk));
    child.stderr.on("data", (chunk) => (said += chunk));
    child.once("error", reject);
    child.once("exit", (code) => {
      if (code === 0) return resolve();
      console.error(`${said}\nnode ${args.join(" ")} ended with ${code}`);
      process.exit(1);
    });
  });
}
