import { X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { switchAtBoot } from "@/agent/host/boot-units";
import { keepUnitSettings, removeUnitSettings } from "@/agent/host/unit-settings";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";

/** corosync-qdevice: the program on a node that holds its connection to the witness. */
export const qdeviceUnit = "corosync-qdevice.service";

/** A new key, trusting this authority (PEM); answers the certificate request (DER). What was there before is gone. */
export async function requestCertificate(clusterName: string, authority: string): Promise<Buffer> {
  await rm(paths.witnessOnNode, { recursive: true, force: true });
  await withFile(Buffer.from(authority), (path) => certutil(["-i", "-c", path]));
  await certutil(["-r", "-n", clusterName]);
  return readFile(join(paths.witnessOnNode, "qdevice-net-node.crq"));
}

/** The signed certificate (DER) joins its key. */
export const takeCertificate = (certificate: Buffer): Promise<void> =>
  withFile(certificate, (path) => certutil(["-M", "-c", path]));

/** DER; null: this node has no key for a witness, or no certificate for it yet. */
export async function readCertificate(): Promise<Buffer | null> {
  if (!existsSync(paths.witnessOnNode)) return null;
  const args = ["-L", "-a", "-d", paths.witnessOnNode, "-n", "Cluster Cert"];
  const { exitCode, stdout } = await runCommand("certutil", args, { accept: "any" });
  return exitCode === 0 ? new X509Certificate(stdout).raw : null;
}

const certutil = (args: string[]) => runCommand("corosync-qdevice-net-certutil", args, { timeoutMs: 60_000 });

async function withFile(content: Buffer, work: (path: string) => Promise<unknown>): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "understudy-witness-"));
  try {
    const path = join(folder, "given.crt");
    await writeFile(path, content, { mode: 0o600 });
    await work(path);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Lines for the unit's section `[Service]`. Without them, a node with one processor can lose the witness's vote. */
export const QDEVICE_PRIORITY = `# Corosync spins at this priority while it waits for the vote. Not by CPUSchedulingPolicy, which fails where real time is refused.
ExecStartPost=-${paths.witnessPriority}
`;

/** Takes effect at its next start. */
export const raiseQdevicePriority = (): Promise<void> =>
  keepUnitSettings(paths.qdeviceUnitSettings, `# Written by Understudy.\n[Service]\n${QDEVICE_PRIORITY}`);

/** Earlier releases set no priority, or one that a reboot could lose. A witness that was adopted stays as it is. */
export async function renewQdevicePriority(): Promise<void> {
  const isOurs = existsSync(paths.corosyncUnitSettings) || existsSync(paths.qdeviceUnitSettings);
  if (!isOurs || !existsSync(paths.witnessOnNode)) return;
  await raiseQdevicePriority();
  await runCommand(paths.witnessPriority, []);
}

export const resetQdevicePriority = (): Promise<boolean> => removeUnitSettings(paths.qdeviceUnitSettings);

/** `restart` reads corosync.conf again, and costs the witness's vote for a moment. */
export async function startQdevice(verb: "start" | "restart", timeoutMs: number): Promise<void> {
  await runCommand("systemctl", ["reset-failed", qdeviceUnit], { accept: "any" });
  const { stdout } = await runCommand("systemctl", [
    "show",
    "--property=UnitFileState",
    "--value",
    qdeviceUnit,
  ]);
  if (stdout.trim() !== "enabled") await switchAtBoot("enable", [qdeviceUnit], timeoutMs);
  await runCommand("systemctl", [verb, qdeviceUnit], { timeoutMs });
}

/** Stopped, and not started at boot: it would pull Corosync up with it. Does nothing where it is not installed. */
export async function stopQdevice(timeoutMs: number): Promise<void> {
  const { stdout } = await runCommand("systemctl", ["show", "--property=LoadState", "--value", qdeviceUnit]);
  if (stdout.trim() === "not-found") return;
  await switchAtBoot("disable", [qdeviceUnit], timeoutMs);
  await runCommand("systemctl", ["stop", qdeviceUnit], { timeoutMs });
}

/** Its key and certificates are no more. */
export const removeWitnessKeys = () => rm(paths.witnessOnNode, { recursive: true, force: true });
