import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import os from "node:os";
import { findPackages } from "@/agent/distribution/find-packages";
import { switchAtBoot } from "@/agent/host/boot-units";
import { keepUnitSettings, removeUnitSettings } from "@/agent/host/unit-settings";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import {
  blockArguments,
  ipsecOf,
  pacemakerSettings,
} from "@/features/storage/replicated-disks/compiler/ipsec-files";
import { ipsecPackages } from "@/features/storage/replicated-disks/protocol-new-disk";

const UNIT = "strongswan.service";
/** Libreswan and strongSwan's older daemon would hold the port. */
const RIVALS = ["ipsec.service", "strongswan-starter.service"];
const SLOW = { timeoutMs: 60_000 };

const swanctlFolder = () => ["/etc/swanctl", "/etc/strongswan/swanctl"].find((folder) => existsSync(folder));
const confOf = (drbd: string) => `${swanctlFolder() ?? "/etc/swanctl"}/conf.d/understudy-${drbd}.conf`;
const dropInOf = (drbd: string) => `/etc/systemd/system/pacemaker.service.d/understudy-ipsec-${drbd}.conf`;

const succeeds = async (program: string, ...args: string[]): Promise<boolean> =>
  (await runCommand(program, args, { accept: "any" })).exitCode === 0;

export const checkEncryption: Executor<"drbd.check-encryption"> = async (_, context) => {
  if (!(await succeeds("modprobe", "--dry-run", "--all", "xfrm_user", "esp4", "gcm")))
    return { obstacle: "kernel" };
  if (await succeeds("systemctl", "is-active", ...RIVALS)) return { obstacle: "other-ipsec" };
  const isAvailable =
    swanctlFolder() || (await findPackages(ipsecPackages, context.remainingMs())).unavailable.length === 0;
  return { obstacle: isAvailable ? null : "package" };
};

/** Sets up IPsec as DRBD's new file says. Call it before DRBD can use that file. */
export async function encrypt(drbd: string, file: string): Promise<void> {
  const ipsec = ipsecOf(file, os.hostname());
  if (!ipsec) return;
  await keepUnitSettings(dropInOf(drbd), pacemakerSettings(ipsec));
  for (const selector of ipsec.selectors) await runCommand("ip", blockArguments(selector));
  if ((await readFile(confOf(drbd), "utf8").catch(ifMissing(null))) === null)
    await switchAtBoot("enable", [UNIT]);
  await writeAtomically(confOf(drbd), ipsec.conf, 0o600);
  await runCommand("systemctl", ["reload-or-restart", UNIT], SLOW);
}

/** Removes what `encrypt` has set up for DRBD's former file. strongSwan stays. */
export async function stopEncrypting(drbd: string, former: string): Promise<void> {
  const ipsec = ipsecOf(former, os.hostname());
  if (!ipsec) return;
  await rm(confOf(drbd), { force: true });
  await runCommand("systemctl", ["try-reload-or-restart", UNIT], { ...SLOW, accept: "any" });
  // These fail if nothing is left to remove.
  await succeeds("swanctl", "--terminate", "--force", "--ike", ipsec.connection).catch(() => false);
  for (const selector of ipsec.selectors) await succeeds("ip", "xfrm", "policy", "delete", ...selector);
  await removeUnitSettings(dropInOf(drbd));
}

/** Fails unless both nodes agree on a connection. */
export async function connectIpsec(file: string): Promise<void> {
  const child = `${ipsecOf(file, os.hostname())?.connection}-out`;
  await runCommand("swanctl", ["--initiate", "--child", child, "--timeout", "30"], SLOW);
}
