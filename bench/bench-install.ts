import { chmod, mkdtemp, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { writeReport } from "@/bench/report";
import type { LabHost } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import { command } from "@/lab/run-command";
import {
  buildPackage,
  firstPasswordIn,
  installPackage,
  reachConsole,
  SERVICE_DATA,
} from "@/lab/stand/installed-console";
import { joinServers } from "@/lab/stand/join-servers";
import { startCommand } from "@/lab/stand/started-command";

const STARTS = 3;
const IDLE_SECONDS = 40;

type Report = (what: string, value: number, unit: "s" | "MB", limit?: number) => void;

/** `npm run bench -- install`: size, start time and memory of the Debian package, and the first start of a checkout. */
export async function benchInstall(): Promise<void> {
  const figures: object[] = [];
  const report: Report = (what, value, unit, limit) => {
    figures.push({ what, value, unit, limit });
    const verdict = limit === undefined ? "" : ` (${value <= limit ? "within" : "ABOVE"} ${limit} ${unit})`;
    console.log(`${what}: ${value.toFixed(1)} ${unit}${verdict}`);
  };
  await measurePackage(report);
  await measureCheckout(report);
  await writeReport("bench-install", figures);
}

const secondsSince = (began: number) => (performance.now() - began) / 1000;

async function measurePackage(report: Report): Promise<void> {
  const file = await buildPackage();
  report("package", (await stat(file)).size / 1e6, "MB", 100);
  const installedKiB = Number(await command(["dpkg-deb", "--field", file, "Installed-Size"]));
  report("installed", (installedKiB * 1024) / 1e6, "MB");
  const lab = await openLab({ name: `install-${process.pid}`, servers: 2, clusterPackages: false });
  try {
    const host = lab.host("alpha");
    await installPackage(lab, host, file);
    const client = await reachConsole(host.addresses.public);
    const starts: number[] = [];
    for (let round = 0; round < STARTS; round++) {
      await host.run(["systemctl", "stop", "understudy"]);
      const began = performance.now();
      await host.run(["systemctl", "start", "understudy"]);
      await reachConsole(host.addresses.public);
      starts.push(secondsSince(began));
    }
    report(`start to sign-in page, slowest of ${STARTS}`, Math.max(...starts), "s", 5);
    await client.signIn(
      "admin",
      firstPasswordIn(await host.run(["cat", `${SERVICE_DATA}/first-sign-in.txt`])),
    );
    await joinServers(client, [lab.host("bravo")]);
    await pause(IDLE_SECONDS * 1000);
    await measureMemory(host, report);
  } finally {
    await lab.down();
  }
}

async function measureMemory(host: LabHost, report: Report): Promise<void> {
  const pids = (await host.run(["pgrep", "--uid", "understudy"])).trim().split("\n");
  const { stdout } = await host.exec(["cat", ...pids.map((pid) => `/proc/${pid}/smaps_rollup`)]);
  const sum = (field: string) =>
    [...stdout.matchAll(new RegExp(`^${field}: +(\\d+) kB`, "gm"))].reduce(
      (total, [, kiB]) => total + (Number(kiB) * 1024) / 1e6,
      0,
    );
  report("idle console with Postgres, shared pages counted once (PSS)", sum("Pss"), "MB", 250);
  report(`the same as the sum of the RSS of its ${pids.length} processes`, sum("Rss"), "MB", 250);
}

/** Of the last commit: `npm start` installs the packages, builds, and creates the database. */
async function measureCheckout(report: Report): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "understudy-checkout-"));
  try {
    await chmod(folder, 0o711); // Postgres runs as another user and needs to enter it.
    await command(["git", "clone", "--quiet", ".", folder]);
    const began = performance.now();
    const started = await startCommand(["npm", "start"], folder, { UNDERSTUDY_DATA: join(folder, "data") });
    report("first start of a checkout to sign-in page", secondsSince(began), "s", 90);
    await started.stop();
    for (const line of started.output().match(/^.*(built|installed|packages) in .*$/gm) ?? [])
      console.log(`  ${line}`);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
