import { readFile } from "node:fs/promises";
import { recordedTargets, recordsOf } from "@/features/storage/shared-disks/agent/node-record";
import { type Login, loginSchema } from "@/features/storage/shared-disks/protocol";

/** The logins that the console made on this server. Those of an administrator, such as a boot disk, are left out. */
export async function readOwnLogins(): Promise<Login[]> {
  const logins: Login[] = [];
  for (const target of await recordedTargets()) {
    const records = await Promise.all((await recordsOf(target)).map((file) => readFile(file, "utf8")));
    const login = loginIn(target, records);
    if (login) logins.push(login);
  }
  return logins;
}

/** iscsiadm begins a record with `node.name`. `updateRecord` of every release puts `node.startup` before it. */
export function loginIn(target: string, records: readonly string[]): Login | undefined {
  if (!records.every((record) => record.split("\n")[1] === "node.startup = automatic")) return undefined;
  const settings = records.map((record) =>
    Object.fromEntries([...record.matchAll(/^(\S+) = (.*)$/gm)].map(([, name, value]) => [name, value])),
  );
  const auth = (name: string) => settings[0]?.[`node.session.auth.${name}`];
  return loginSchema.safeParse({
    target,
    portals: settings.map((each) => ({
      address: each["node.conn[0].address"],
      port: Number(each["node.conn[0].port"]),
    })),
    chap: auth("authmethod") === "CHAP" ? { user: auth("username"), password: auth("password") } : null,
  }).data;
}
