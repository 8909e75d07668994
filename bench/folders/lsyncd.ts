import type { LabHost } from "@/lab/lab";
import { until } from "@/lab/stand/until";

export const LSYNCD_FOLDER = "/srv/lsyncd";
const KEY = "/root/lsyncd-key";
const SSH_CONFIG = "/root/lsyncd-ssh";
const CONFIG = "/root/lsyncd.lua";
const LOG = "/root/lsyncd.log";

/** By default, each rsync logs in again. */
export const shareConnection = (active: LabHost, isShared: boolean) =>
  active.writeFile(
    SSH_CONFIG,
    [
      `IdentityFile ${KEY}`,
      "StrictHostKeyChecking accept-new",
      ...(isShared ? ["ControlMaster auto", "ControlPersist yes", "ControlPath /run/lsyncd-ssh"] : []),
      "",
    ].join("\n"),
  );

/** rsync over SSH, without any delay. */
export async function startLsyncd(active: LabHost, standby: LabHost): Promise<void> {
  await active.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", KEY]);
  await standby.run(["tee", "--append", "/root/.ssh/authorized_keys"], {
    input: await active.run(["cat", `${KEY}.pub`]),
  });
  await shareConnection(active, true);
  await active.writeFile(
    CONFIG,
    `settings { nodaemon = true, logfile = "${LOG}" }
sync { default.rsync, source = "${LSYNCD_FOLDER}", target = "${standby.addresses.private}:${LSYNCD_FOLDER}",
  delay = 0, rsync = { archive = true, rsh = "ssh -F ${SSH_CONFIG}" } }
`,
  );
  await active.run(["systemd-run", "--unit=bench-lsyncd", "lsyncd", CONFIG]);
  await until("lsyncd's first copy", 120, async () =>
    /Startup of .* finished/.test((await active.exec(["cat", LOG])).stdout),
  );
}
