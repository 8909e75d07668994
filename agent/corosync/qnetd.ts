import { randomUUID } from "node:crypto";
import { chmod, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { optionsFileOf } from "@/agent/distribution/system-paths";
import { switchAtBoot } from "@/agent/host/boot-units";
import { propertyIn, showUnits } from "@/agent/host/units";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";

/** corosync-qnetd: the program that votes on a witness. It serves several clusters, each known by its name. */
const unit = "corosync-qnetd.service";
const authorityFile = join(paths.witnessServing, "qnetd-cacert.crt");

/** Its certificate authority, made once; the certificate in PEM. @throws ProblemError `command.failed` */
export async function readAuthority(): Promise<string> {
  const known = await readFile(authorityFile, "utf8").catch(ifMissing(null));
  // Debian's package makes it as it is installed; with other packages nobody did.
  if (known === null) await runCommand("corosync-qnetd-certutil", ["-i"], { timeoutMs: 60_000 });
  return certificateIn(known ?? (await readFile(authorityFile, "utf8")));
}

/** The file has the certificate for people to read in front of it. */
export function certificateIn(text: string): string {
  const [pem] = text.match(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/) ?? [];
  if (!pem) throw new Error("the witness's certificate authority has no certificate");
  return `${pem}\n`;
}

/** DER in, DER out. The name is an object name: it becomes part of a file's. */
export async function signCertificate(clusterName: string, request: Buffer): Promise<Buffer> {
  const folder = await mkdtemp(join(tmpdir(), "understudy-witness-"));
  try {
    await chmod(folder, 0o700);
    const path = join(folder, `${randomUUID()}.crq`);
    await writeFile(path, request, { mode: 0o600 });
    await runCommand("corosync-qnetd-certutil", ["-s", "-c", path, "-n", clusterName], { timeoutMs: 30_000 });
    return await readFile(join(paths.witnessServing, `cluster-${clusterName}.crt`));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Runs from now on and after each boot; answers nobody without TLS where nothing else was decided on this server. */
export async function startQnetd(timeoutMs: number): Promise<void> {
  const file = await optionsFileOf(unit);
  const options = await readFile(file, "utf8").catch(ifMissing(""));
  const strict = requiringTls(options);
  if (strict !== options) await writeAtomically(file, strict, 0o644);
  await runCommand("systemctl", ["reset-failed", unit], { accept: "any" });
  await switchAtBoot("enable", [unit], timeoutMs);
  // A restart would cut other clusters off for a moment: only where it has to read other options.
  await runCommand("systemctl", [strict === options ? "start" : "restart", unit], { timeoutMs });
}

/** The unit's options file with TLS required, unless an administrator gave it options of his own. */
export function requiringTls(options: string): string {
  const wanted = 'COROSYNC_QNETD_OPTIONS="-s req"';
  const line = /^COROSYNC_QNETD_OPTIONS=(.*)$/m;
  const said = line.exec(options)?.[1]?.replaceAll(/["']/g, "").trim();
  if (said === undefined)
    return `${options}${options === "" || options.endsWith("\n") ? "" : "\n"}${wanted}\n`;
  return said === "" ? options.replace(line, wanted) : options;
}

export async function stopQnetd(timeoutMs: number): Promise<void> {
  await switchAtBoot("disable", [unit], timeoutMs);
  await runCommand("systemctl", ["stop", unit], { timeoutMs });
}

/** Whether it neither runs nor starts at boot. */
export async function isQnetdStopped(): Promise<boolean> {
  const shown = await showUnits([unit]);
  const isOff = ["inactive", "failed"].includes(propertyIn(shown, "ActiveState"));
  return isOff && propertyIn(shown, "UnitFileState") === "disabled";
}

/** Clusters that are connected now (corosync-qnetd-tool -l). */
export async function connectedClusters(): Promise<string[]> {
  const { stdout } = await runCommand("corosync-qnetd-tool", ["-l"], { timeoutMs: 5000 });
  return parseConnectedClusters(stdout);
}

/** `Cluster "name":` at the begin of a line, once for each. */
export const parseConnectedClusters = (output: string): string[] =>
  [...output.matchAll(/^Cluster "(.*)":$/gm)].map((match) => match[1] ?? "");
