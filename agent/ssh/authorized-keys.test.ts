import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { beforeEach, expect, it } from "vitest";
import { authorize, type Grant, readOwners } from "@/agent/ssh/authorized-keys";
import { temporaryFolder } from "@/agent/testing/files";

const id = randomUUID();
const grant: Grant = {
  publicKey: "ssh-ed25519 NEW",
  command: "/usr/bin/rrsync /srv",
  addresses: ["192.0.2.1"],
};
const line = `restrict,from="192.0.2.1",command="/usr/bin/rrsync /srv" ssh-ed25519 NEW understudy-${id}\n`;
let file: string;

beforeEach(() => {
  file = `${temporaryFolder()}/authorized_keys`;
});

it.each([
  "",
  "ssh-rsa A",
  "ssh-rsa A caf\xe9\n",
  "# laptop\r\n\r\nssh-rsa A\r\n",
  `ssh-ed25519 B understudy-${id}\n`,
  'restrict,command="/usr/bin/rrsync /srv" ssh-ed25519 B\n',
])("keys come and go, and foreign lines keep their bytes: %j", async (foreign) => {
  await writeFile(file, foreign, "latin1");
  await authorize(id, [{ ...grant, publicKey: "ssh-ed25519 OLD" }], file);
  await authorize(id, [grant], file);
  expect(await readFile(file, "latin1")).toBe(line + foreign);
  await authorize(id, [], file);
  expect(await readFile(file, "latin1")).toBe(foreign);
});

it.each([
  `restrict,command="/usr/bin/rrsync /srv" ssh-ed25519 OLD understudy-${id}\n`,
  `restrict,from="192.0.2.9",command="/usr/lib/ocf/resource.d/understudy/synced-folder serve ${id}" ssh-ed25519 OLD\n`,
])("a line of an older agent is recognised and replaced: %s", async (old) => {
  await writeFile(file, old);
  expect(await readOwners(file)).toMatchObject([{ owner: id }]);
  await authorize(id, [grant], file);
  expect(await readFile(file, "utf8")).toBe(line);
});

it("a key without an address is refused", () =>
  expect(authorize(id, [{ ...grant, addresses: [] }], file)).rejects.toThrow(/no address/));

it("writers at the same time lose no line", async () => {
  const owners = Array.from({ length: 8 }, () => randomUUID());
  await Promise.all(owners.map((owner) => authorize(owner, [grant], file)));
  expect((await readOwners(file)).map(({ owner }) => owner).sort()).toEqual(owners.sort());
});

it("a writer waits for the lock of another process", async () => {
  await mkdir("/run/understudy/locks", { recursive: true });
  const other = spawn("flock", ["/run/understudy/locks/@authorized-keys", "tee", file]);
  other.stdin.write("ssh-rsa A\n");
  await once(other.stdout, "data");
  const written = authorize(id, [grant], file);
  // Others queue behind it, so this one has had time to write if nothing held it back.
  await once(spawn("flock", ["--timeout", "0.3", "/run/understudy/locks/@authorized-keys", "true"]), "exit");
  other.stdin.end("ssh-rsa B\n");
  await written;
  expect(await readFile(file, "utf8")).toBe(`${line}ssh-rsa A\nssh-rsa B\n`);
});
