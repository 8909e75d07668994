import { readdir, readFile, readlink } from "node:fs/promises";
import { portalText } from "@/features/storage/shared-disks/model/portal-text";
import type { IscsiSession } from "@/features/storage/shared-disks/protocol";
import type { HostReport } from "@/protocol/host-report";

const SESSIONS = "/sys/class/iscsi_session";
const read = async (path: string) => (await readFile(path, "utf8").catch(() => "")).trim();

/** Reads only files: iscsiadm waits while an array does not answer. */
export async function readIscsi(): Promise<HostReport["iscsi"]> {
  const initiator = await readInitiator();
  return initiator === "" ? null : { initiator, sessions: await readSessions() };
}

/** "": this server has none. */
export const readInitiator = async (): Promise<string> =>
  /^InitiatorName=(\S{1,300})/m.exec(await read("/etc/iscsi/initiatorname.iscsi"))?.[1] ?? "";

export async function readSessions(): Promise<IscsiSession[]> {
  const sessions = await readdir(SESSIONS).catch(() => []);
  if (sessions.length === 0) return [];
  const disks = await Promise.all(
    (await readdir("/sys/block")).map(async (name) => ({
      name,
      path: await readlink(`/sys/block/${name}`).catch(() => ""),
    })),
  );
  return Promise.all(
    sessions.map(async (session) => {
      const connection = `/sys/class/iscsi_connection/${session.replace("session", "connection")}:0`;
      return {
        target: await read(`${SESSIONS}/${session}/targetname`),
        portal: portalText({
          address: await read(`${connection}/persistent_address`),
          port: Number(await read(`${connection}/persistent_port`)),
        }),
        loggedIn: (await read(`${SESSIONS}/${session}/state`)) === "LOGGED_IN",
        disks: disks.filter(({ path }) => path.includes(`/${session}/`)).map(({ name }) => name),
      };
    }),
  );
}

export const sessionsWith = async (target: string): Promise<IscsiSession[]> =>
  (await readSessions()).filter((session) => session.target === target);
