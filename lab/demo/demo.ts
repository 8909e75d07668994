import { mkdir, rm } from "node:fs/promises";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { debianCache } from "@/lab/debian-root";
import { takeDemoLock } from "@/lab/demo/demo-lock";
import { missingForLab } from "@/lab/fitness";
import { readPackageLists } from "@/lab/install-offered";
import type { Lab } from "@/lab/lab";
import { type LabOptions, openLab } from "@/lab/open-lab";
import { build } from "@/lab/stand/build";
import { ConsoleProcess } from "@/lab/stand/console-process";
import { type DebianSuite, defaultHostSuite, isStandIn, suiteNamed } from "@/lab/suite";
import { installSystemPackages } from "@/lab/system-packages";

/** `npm run demo`: a console and three real servers on this machine, until Ctrl-C. */
const port = 3000;
const agentPort = 3443;
const dataDir = resolve("data/demo");
const started = performance.now();
const say = (line: string) =>
  console.log(`${((performance.now() - started) / 1000).toFixed(1).padStart(6)} s  ${line}`);

/** Taken down in the reverse order of their making. */
const remains: { what: string; remove: () => Promise<void> }[] = [];
let ending: Promise<void> | null = null;

function end(code: number): Promise<void> {
  ending ??= (async () => {
    for (const { what, remove } of remains.reverse()) {
      say(`taking down ${what}`);
      await remove().catch((thrown) => console.error(`${what}: ${String(thrown)}`));
    }
    say("everything is taken down");
    process.exit(code);
  })();
  return ending;
}

/** `--suite trixie`: the Debian release of the servers. `--disks`: see disk-demo.ts. `--protect`: see shop-demo.ts. */
async function readOptions() {
  const { values } = parseArgs({
    options: { suite: { type: "string" }, disks: { type: "boolean" }, protect: { type: "boolean" } },
  });
  if (values.disks && values.protect) throw new Error("choose either --disks or --protect");
  const suite = values.suite ? suiteNamed(values.suite) : await defaultHostSuite();
  if (isStandIn(suite))
    throw new Error(`the demo runs on Debian. For this stand-in use: npm run lab -- up --suite ${suite}`);
  return { ...values, suite };
}

async function demo(): Promise<void> {
  const { suite, disks, protect } = await readOptions();
  const release = await takeDemoLock("data/demo.lock", say);
  remains.push({ what: "the demo's lock", remove: release });

  await installSystemPackages("lab", say);
  const missing = await missingForLab();
  await rm(dataDir, { recursive: true, force: true });
  await mkdir(dataDir, { recursive: true, mode: 0o755 });
  remains.push({ what: "its data", remove: () => rm(dataDir, { recursive: true, force: true }) });
  if (missing.length > 0) return build(say).then(() => consoleAlone(missing));

  const hosts: LabOptions = disks ? { servers: 2, kernel: "uml" } : { servers: 3 };
  const { lab, server } = await startLabAndConsole({
    name: "demo",
    ...(protect
      ? (await import("@/lab/plain-server/plain-pair")).plainPair
      : { ...hosts, cachePart: "cluster" }),
    suite,
    onProgress: say,
  });
  const stand = { lab, client: await server.signIn() };
  if (protect) {
    const { makeShopDemo } = await import("@/lab/demo/shop-demo");
    say("servers: installing a shop on alpha, and joining with the line from the screen");
    return tellReady(server, await makeShopDemo(stand));
  }
  say(
    "servers: joining with the line from the screen; alpha and bravo become a cluster as the wizard makes it",
  );
  const onStep = (sentence: string) => say(`cluster: ${sentence}`);
  if (disks) {
    const { diskDemoHints, makeDiskDemo } = await import("@/lab/demo/disk-demo");
    tellReady(server, diskDemoHints(await makeDiskDemo(stand, onStep)));
  } else {
    const { makeWebDemo, webDemoHints } = await import("@/lab/demo/web-demo");
    tellReady(server, webDemoHints(await makeWebDemo(stand, onStep), lab));
  }
  // The first steps install nothing, so the packages come last.
  await offerPackages(lab, suite).catch((thrown) => {
    if (!ending) say(`lab: the packages that servers can install were not fetched: ${String(thrown)}`);
  });
}

async function offerPackages(lab: Lab, suite: DebianSuite): Promise<void> {
  await debianCache(suite, () => {});
  // The user may have crashed a host already. Agents and `lab install` read the lists by themselves.
  await Promise.allSettled(lab.hosts.map(readPackageLists));
  if (ending) return;
  say("lab: servers can now install what the wizards ask for, for example:");
  say("     npm run lab -- --name demo install alpha,bravo postgresql openssh-server");
}

/** Builds the console and starts it while the hosts are made and boot: each keeps about one processor busy. */
async function startLabAndConsole(options: LabOptions): Promise<{ lab: Lab; server: ConsoleProcess }> {
  let onGateway: (address: string) => void = () => {};
  const known = new Promise<string>((resolve) => (onGateway = resolve));
  // The console must end first, or it waits for the connections of hosts that are gone.
  const beforeConsole = remains.length;
  const lab = openLab({ ...options, onGateway }).then((opened) => {
    remains.splice(beforeConsole, 0, { what: "the lab", remove: () => opened.down() });
    return opened;
  });
  const gateway = Promise.race([known, lab.then((opened) => opened.gateway)]);
  const server = Promise.all([gateway, build(say)]).then(([address]) =>
    startConsole(address, { UNDERSTUDY_CHECK_NETWORKS: `${address}/24` }),
  );
  const client = lab.then(() => import("@/lab/stand/console-client")); // Loads while the console starts.
  // If one fails, the other must be among the remains before they are taken down.
  await Promise.allSettled([lab, server, client]);
  return { lab: await lab, server: await server };
}

async function startConsole(address: string, settings: Record<string, string> = {}): Promise<ConsoleProcess> {
  say("console: starting, with its embedded Postgres");
  const server = await ConsoleProcess.start({ dataDir, address, port, agentPort, settings });
  remains.push({ what: "the console", remove: () => server.stop() });
  return server;
}

function tellReady(server: ConsoleProcess, toTry: string): void {
  console.log(`
Console ready: ${server.url}
  Sign in as admin with the password ${server.password}

  Three things to try:
${toTry}

  Ctrl-C takes everything down.
`);
}

/** On a machine that cannot carry the lab: the console alone, and how real servers join. */
async function consoleAlone(missing: string[]): Promise<void> {
  console.log(
    `\nThis machine cannot carry the lab of three servers:\n${missing.map((line) => `  - ${line}`).join("\n")}\n`,
  );
  const server = await startConsole("localhost");
  console.log(`
Console ready: ${server.url}
  Sign in as admin with the password ${server.password}

  The console runs alone. To use it with real servers, stop this and run \`npm start\` on a machine they can reach,
  then sign in, choose "Join a server" and paste the line it shows on each server as root.
`);
}

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
  process.on(signal, () => {
    if (ending) say("still taking things down, a moment");
    else console.log("");
    void end(signal === "SIGINT" ? 130 : 143);
  });
}
demo().catch(async (thrown) => {
  if (ending) return;
  console.error(
    `\nThe demo could not be made: ${thrown instanceof Error ? thrown.message : String(thrown)}\n`,
  );
  await end(1);
});
