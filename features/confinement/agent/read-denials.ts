import { createReadStream, existsSync } from "node:fs";
import { realpath, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { text } from "node:stream/consumers";
import { readClusterDisks } from "@/agent/disks/cluster-disks";
import { keptWhileSame } from "@/agent/host/kept";
import { readPolicies } from "@/agent/host/policies";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import { newestDenials } from "@/features/confinement/agent/newest-denials";
import { type LoggedDenial, parseAuditLog, parseJournal } from "@/features/confinement/agent/parse-denials";
import type { Denial } from "@/features/confinement/protocol";

const AUDIT_LOG = "/var/log/audit/audit.log";
const TAIL_BYTES = 1024 ** 2;

async function readAuditLog(): Promise<LoggedDenial[]> {
  const size = (await stat(AUDIT_LOG).catch(ifMissing(null)))?.size;
  return size
    ? parseAuditLog(await text(createReadStream(AUDIT_LOG, { start: Math.max(0, size - TAIL_BYTES) })))
    : [];
}

/** Without auditd, records reach the journal through its audit socket or the kernel's log. No program can set these fields. */
async function readJournal(): Promise<LoggedDenial[]> {
  const output = ["--quiet", "--all", "--lines=1000", "--output=json", "--output-fields=MESSAGE,_TRANSPORT"];
  const matches = ["_AUDIT_TYPE=1400", "+", "_TRANSPORT=kernel", "SYSLOG_FACILITY=0", "PRIORITY=5"];
  return parseJournal((await runCommand("journalctl", [...output, ...matches])).stdout);
}

async function withMountPoints(logged: readonly LoggedDenial[]): Promise<Denial[]> {
  const mountPoints = new Map<string | undefined, string>();
  for (const { device, mountPoint } of await readClusterDisks())
    mountPoints.set(basename(await realpath(device).catch(() => device)), mountPoint);
  return logged.map(({ denial, device }) => ({ ...denial, mountPoint: mountPoints.get(device) ?? null }));
}

/** Outlasts the rotation of a log, and the device of a disk that has moved. */
let known: Denial[] = [];

/** Every failure of a resource changes Pacemaker's log, so its denial is read at once. */
export const readDenials = keptWhileSame([AUDIT_LOG, paths.pacemakerLog], async (): Promise<Denial[]> => {
  const { selinux, apparmor } = await readPolicies();
  if ((selinux !== "enforcing" && !apparmor) || !existsSync(join(paths.cib, "cib.xml"))) return [];
  const logged = await Promise.all([readAuditLog(), readJournal()]);
  known = newestDenials([...known, ...(await withMountPoints(logged.flat()))]);
  return known;
});
