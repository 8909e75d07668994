import { rm, writeFile } from "node:fs/promises";
import type { LabHost } from "@/lab/lab";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

const DROP_INS = "/etc/systemd/system/understudy-job-.service.d";

/** Gives the units of a host's later jobs these settings, such as a limit for a disk. */
export async function configureJobs(host: LabHost, settings: string): Promise<void> {
  await host.run(["mkdir", "-p", DROP_INS]);
  await host.writeFile(`${DROP_INS}/test.conf`, `[Service]\n${settings}\n`);
  await host.run(["systemctl", "daemon-reload"]);
}

/** Waits until a job of this type runs, and returns its unit. */
export const runningJob = (host: LabHost, type: string): Promise<string> =>
  until(
    `the job ${type} runs`,
    180,
    async () =>
      (await host.run(["systemctl", "list-units", "--plain", "--state=running", "understudy-job-*"]))
        .split("\n")
        .find((line) => line.includes(type))
        ?.split(" ")[0],
  );

/** While the file `on` lies beside this script, timers and commands get ten seconds instead of half an hour. */
const SHORT_DEADLINES = `const isOn = () => require("node:fs").existsSync(__dirname + "/on");
const shortened = (ms) => (ms >= 1700000 && ms <= 1900000 && isOn() ? 10000 : ms);
globalThis.setTimeout = new Proxy(setTimeout, { apply: (start, _, [work, ms, ...rest]) => start(work, shortened(ms), ...rest) });`;
const preloadFrom = (folder: string): string => `--require=${folder}/deadlines.cjs`;
const [OF_JOBS, OF_AGENT] = ["/opt/job-deadlines", "/opt/agent-deadlines"];

async function shortenDeadlines(host: LabHost, dropIns: string, folder: string): Promise<void> {
  await host.run(["mkdir", "-p", dropIns, folder]);
  await host.writeFile(`${folder}/deadlines.cjs`, SHORT_DEADLINES);
  await host.writeFile(`${folder}/on`, "");
  await host.writeFile(
    `${dropIns}/deadlines.conf`,
    `[Service]\nEnvironment=NODE_OPTIONS=${preloadFrom(folder)}\n`,
  );
  await host.run(["systemctl", "daemon-reload"]);
}

/** For the host's later jobs. Before there were jobs, such work ended after half an hour. */
export const shortenJobDeadlines = (host: LabHost): Promise<void> =>
  shortenDeadlines(host, DROP_INS, OF_JOBS);

/** Restarts both with shortened deadlines, and returns when such a deadline has passed. */
export async function restartAgentAndConsole(stand: Stand, host: LabHost): Promise<void> {
  const { dataDir } = stand.console;
  await shortenDeadlines(host, "/etc/systemd/system/understudy-agent.service.d", OF_AGENT);
  await writeFile(`${dataDir}/deadlines.cjs`, SHORT_DEADLINES);
  await writeFile(`${dataDir}/on`, "");
  await host.run(["systemctl", "restart", "understudy-agent"]);
  await stand.console.stop("SIGKILL");
  await stand.console.start({ NODE_OPTIONS: preloadFrom(dataDir) });
  await stand.client.waitForState("the agent is back", 90, ({ clusters }) =>
    Object.values(clusters).some(({ nodes }) => nodes[host.name]?.agent === "connected"),
  );
  await host.run(["node", preloadFrom(OF_AGENT), "--eval", "setTimeout(() => {}, 1800000)"], {
    timeoutMs: 60_000,
  });
  await host.run(["rm", `${OF_AGENT}/on`]);
  await rm(`${dataDir}/on`);
}
