import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";
import { updateRecord } from "@/features/storage/shared-disks/agent/node-record";
import { loginIn } from "@/features/storage/shared-disks/agent/own-logins";

const target = "iqn.2026-01.example:array";
const ofIscsiadm = `# BEGIN RECORD 2.1.8
node.name = ${target}
node.startup = automatic
node.conn[0].address = 192.0.2.9
node.conn[0].port = 3260
# END RECORD
`;

it("a login that the console made is read back with its secret, and that of an administrator is not (L5)", async () => {
  const file = join(temporaryFolder({ default: ofIscsiadm }), "default");
  await updateRecord(file, {
    "node.startup": "automatic",
    "node.session.auth.authmethod": "CHAP",
    "node.session.auth.username": "cluster",
    "node.session.auth.password": "a=b#c-0123456",
  });
  expect(loginIn(target, [await readFile(file, "utf8")])).toEqual({
    target,
    portals: [{ address: "192.0.2.9", port: 3260 }],
    chap: { user: "cluster", password: "a=b#c-0123456" },
  });
  expect(loginIn(target, [ofIscsiadm])).toBeUndefined();
});
