import { mkdir, readFile } from "node:fs/promises";
import { dirname } from "node:path";
import { readDisks } from "@/agent/host/disks";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { readIscsiLayout } from "@/features/storage/shared-disks/agent/layouts";
import { joinPaths, removeMaps } from "@/features/storage/shared-disks/agent/multipath";
import { recordsOf, updateRecord } from "@/features/storage/shared-disks/agent/node-record";
import { readOwnLogins } from "@/features/storage/shared-disks/agent/own-logins";
import { readInitiator, sessionsWith } from "@/features/storage/shared-disks/agent/read-iscsi";
import { portalText } from "@/features/storage/shared-disks/model/portal-text";
import { iscsiNameSchema } from "@/protocol/iscsi-names";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

const SLOW = { timeoutMs: 150_000 };
/** Exit codes of iscsiadm. */
const EXIT = { transport: 4, timeout: 8, refused: 19, noObjects: 21, authentication: 24 };
export const ORDER_FILES = ["pacemaker", "sbd"].map(
  (name) => `/etc/systemd/system/${name}.service.d/understudy-iscsi.conf`,
);
const orderAfter = (
  units: string[],
) => `# Made by Understudy. Disks must be there before this unit starts, and until it has stopped.
[Unit]
After=${units.join(" ")} iscsid.service multipathd.service
`;

const start: Executor<"iscsi.start"> = async () => {
  await runCommand("modprobe", ["iscsi_tcp"], SLOW);
  // Its first start generates the initiator name.
  await runCommand("systemctl", ["start", "iscsid.service"], SLOW);
  return { initiator: await readInitiator() };
};

const discover: Executor<"iscsi.discover"> = async (input) => {
  const portal = portalText(input);
  const asked = ["--mode", "discovery", "--type", "sendtargets", "--portal", portal, "--op", "nonpersistent"];
  const { stdout } = await runCommand("iscsiadm", asked, {
    timeoutMs: 30_000,
    accept: [0, EXIT.noObjects, EXIT.authentication],
  }).catch((thrown) => {
    throw problemError({
      code: "iscsi.unreachable",
      params: { portal },
      detail: { command: toProblem(thrown).detail.command },
    });
  });
  return {
    targets: [...new Set(stdout.split(/\s+/))].filter((word) => iscsiNameSchema.safeParse(word).success),
  };
};

const logIn: Executor<"iscsi.log-in"> = async ({ target, chap, portals }) => {
  const wanted = portals.map(portalText);
  const sessions = await sessionsWith(target);
  if (wanted.every((portal) => sessions.some((session) => session.portal === portal && session.loggedIn))) {
    await startAtBoot();
    return { isNew: false };
  }
  if (sessions[0])
    throw problemError({ code: "iscsi.has-session", params: { target, portal: sessions[0].portal } });
  const node = ["--mode", "node", "--targetname", target];
  const before = await Promise.all(
    (await recordsOf(target)).map(async (file) => ({ file, text: await readFile(file) })),
  );
  const forget = () => runCommand("iscsiadm", [...node, "--op", "delete"], { accept: "any" });
  await startAtBoot();
  try {
    await forget();
    for (const portal of wanted) await runCommand("iscsiadm", [...node, "--portal", portal, "--op", "new"]);
    for (const file of await recordsOf(target))
      await updateRecord(file, {
        "node.startup": "automatic",
        "node.session.auth.authmethod": chap ? "CHAP" : "None",
        ...(chap && { "node.session.auth.username": chap.user, "node.session.auth.password": chap.password }),
      });
    await runCommand("iscsiadm", [...node, "--login"], SLOW);
  } catch (thrown) {
    await runCommand("iscsiadm", [...node, "--logout"], { ...SLOW, accept: "any" });
    await forget();
    for (const { file, text } of before) {
      await mkdir(dirname(file), { recursive: true, mode: 0o700 });
      await writeAtomically(file, text, 0o600);
    }
    throw await explained(thrown, wanted.join(", "), target);
  }
  // iscsiadm does not flush its records, and a crash now must not lose them.
  await runCommand("sync", ["--file-system", ...ORDER_FILES, ...(await recordsOf(target))], SLOW);
  await runCommand("udevadm", ["settle"], SLOW);
  return { isNew: true };
};

async function startAtBoot(): Promise<void> {
  const { loginUnit, logoutUnit } = await readIscsiLayout();
  for (const file of ORDER_FILES) {
    await mkdir(dirname(file), { recursive: true });
    await writeAtomically(file, orderAfter(logoutUnit ? [loginUnit, logoutUnit] : [loginUnit]), 0o644);
  }
  // Also reloads the units.
  await runCommand("systemctl", ["enable", "iscsid.service", loginUnit], SLOW);
}

async function explained(thrown: unknown, portal: string, target: string): Promise<unknown> {
  const detail = { command: toProblem(thrown).detail.command };
  const exitCode = detail.command?.exitCode;
  if (exitCode === EXIT.transport || exitCode === EXIT.timeout)
    return problemError({ code: "iscsi.unreachable", params: { portal }, detail });
  const params = { target, initiator: await readInitiator() };
  if (exitCode === EXIT.authentication) return problemError({ code: "iscsi.not-authorized", params, detail });
  return exitCode === EXIT.refused ? problemError({ code: "iscsi.refused", params, detail }) : thrown;
}

const checkUnused: Executor<"iscsi.check-unused"> = async ({ target }) => {
  for (const name of (await sessionsWith(target)).flatMap(({ disks }) => disks))
    for (const { path: device, mountPoint, type, parts } of await readDisks(`/dev/${name}`)) {
      // Its parts decide: multipathd keeps every path open.
      if (parts && type === "disk") continue;
      // SBD only keeps its disk open.
      const { exitCode } = await runCommand("fuser", ["--silent", device], { ...SLOW, accept: [0, 1] });
      if (exitCode === 0 || mountPoint || !["disk", "part", "mpath"].includes(type))
        throw problemError({ code: "iscsi.in-use", params: { target, device } });
    }
  return {};
};

const logOut: Executor<"iscsi.log-out"> = async ({ target }) => {
  await removeMaps(target);
  for (const action of [["--logout"], ["--op", "delete"]])
    await runCommand("iscsiadm", ["--mode", "node", "--targetname", target, ...action], {
      ...SLOW,
      accept: [0, EXIT.noObjects],
    });
  return {};
};

export const iscsiExecutors = {
  "iscsi.start": start,
  "iscsi.discover": discover,
  "iscsi.log-in": logIn,
  "iscsi.read-logins": async () => ({ logins: await readOwnLogins() }),
  "iscsi.check-unused": checkUnused,
  "iscsi.log-out": logOut,
  "iscsi.join-paths": joinPaths,
} as const;
