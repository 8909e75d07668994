import { readFile } from "node:fs/promises";

export interface SystemUser {
  name: string;
  uid: number;
  gid: number;
}

/** The local user with this name or number. null: there is none. */
export async function findUser(who: string | number): Promise<SystemUser | null> {
  const lines = (await readFile("/etc/passwd", "utf8")).split("\n");
  for (const line of lines) {
    const [name = "", , uid, gid] = line.split(":");
    if (uid && gid && (who === name || who === Number(uid)))
      return { name, uid: Number(uid), gid: Number(gid) };
  }
  return null;
}

/** For sentences: its name, or its number if no local user has it. */
export const userName = async (uid: number): Promise<string> =>
  (await findUser(uid))?.name ?? `the user ${uid}`;
