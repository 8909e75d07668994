import { createReadStream } from "node:fs";
import { createServer, type IncomingMessage } from "node:http";
import { request } from "node:https";
import type { AddressInfo } from "node:net";
import { extname } from "node:path";
import { text } from "node:stream/consumers";
import type { Lab, LabHost } from "@/lab/lab";
import { command, tryCommand } from "@/lab/run-command";
import { ConsoleClient, type Fetch } from "@/lab/stand/console-client";
import { until } from "@/lab/stand/until";
import type { PackageFormat } from "@/protocol/agent-package";

/** The console as users install it, for tests and benches of its packages. */

export const SERVICE_HOME = "/var/lib/understudy/console";
export const SERVICE_DATA = `${SERVICE_HOME}/data`;

export const hasProgram = (name: string): Promise<boolean> =>
  tryCommand([name, "--version"]).then(
    ({ code }) => code === 0,
    () => false,
  );

/** Packages the built console, unless that was done before. Returns the file. */
export async function buildPackage(format: PackageFormat = "deb"): Promise<string> {
  const said = await command([process.execPath, "--import", "tsx", "server/package/build.ts", format], {
    timeoutMs: 800_000,
  });
  return /package: (\S+)/.exec(said)?.[1] ?? "";
}

export async function copyToHost(lab: Lab, file: string, host: LabHost, target: string): Promise<void> {
  const server = createServer((_, response) => void createReadStream(file).pipe(response));
  await new Promise<void>((resolve) => server.listen(0, lab.gateway, resolve));
  const url = `http://${lab.gateway}:${(server.address() as AddressInfo).port}/`;
  await host
    .run(["curl", "--silent", "--fail", "--output", target, url], { timeoutMs: 120_000 })
    .finally(() => server.close());
}

export async function installPackage(lab: Lab, host: LabHost, file: string): Promise<void> {
  const copy = `/var/tmp/understudy${extname(file)}`;
  await copyToHost(lab, file, host, copy);
  const install = file.endsWith(".rpm")
    ? ["dnf", "install", "--assumeyes"]
    : ["apt-get", "install", "--yes", "--reinstall"];
  await host.run([...install, copy], { timeoutMs: 300_000 });
}

/** The password in the text of first-sign-in.txt. */
export const firstPasswordIn = (file: string): string => /password: (\S+)/.exec(file)?.[1] ?? "";

/** Waits for the sign-in page. Returns a client that trusts the console's own authority. */
export async function reachConsole(
  address: string,
  ports = { web: 3000, agents: 3443 },
): Promise<ConsoleClient> {
  const url = `https://${address}:${ports.web}`;
  const authority = `https://${address}:${ports.agents}/join/ca`;
  return until(`the sign-in page of ${url}`, 180, async () => {
    const ask = fetchTrusting(
      await command(["curl", "--silent", "--fail", "--insecure", "--noproxy", address, authority]),
    );
    const page = await ask(new URL("/sign-in", url), { signal: AbortSignal.timeout(60_000) });
    return page.ok && new ConsoleClient(url, ask);
  });
}

/** Node's `fetch` has no option for an authority. */
const fetchTrusting =
  (ca: string): Fetch =>
  async (url, { body, ...options }) => {
    const answer = await new Promise<IncomingMessage>((resolve, reject) =>
      request(url, { ...options, ca, agent: false }, resolve)
        .once("error", reject)
        .end(body),
    );
    const headers = (answer.headers["set-cookie"] ?? []).map((cookie): [string, string] => [
      "set-cookie",
      cookie,
    ]);
    return new Response((await text(answer)) || null, { status: answer.statusCode, headers });
  };
