import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { mayName, readPidFile } from "@/agent/process-watch/pid-file";
import { temporaryFolder } from "@/agent/testing/files";

const root = { uid: 0, gid: 0 };
const postgres = { uid: 111, gid: 115 };
const stranger = { uid: 1000, gid: 1000 };
const file = (owner: typeof root, rights = 0o644) => ({ ...owner, mode: 0o100000 | rights });
const directory = (owner: typeof root, rights = 0o755) => ({ ...owner, mode: 0o40000 | rights });
const tmp = directory(root, 0o1777);
const postgresGroup = { ...root, gid: postgres.gid };

it.each([
  ["root's file may name root's process, as nginx's does", [file(root), directory(root)], root],
  ["root's file may name anybody's process", [file(root), directory(root)], postgres],
  ["a user's file may name that user's process", [file(postgres), directory(postgres)], postgres],
  [
    "the process's group may write the directory",
    [file(postgres), directory(postgresGroup, 0o775)],
    postgres,
  ],
  ["a user's file in /tmp may name that user's process", [file(postgres), tmp], postgres],
])("%s", (_what, writable, owner) => expect(mayName(writable, owner)).toBe(true));

it.each([
  ["a user's file names no process of root", [file(postgres), directory(root)], root],
  ["a user's file names no process of another user", [file(stranger), tmp], postgres],
  ["a file that a user can replace names no process of root", [file(root), directory(postgres)], root],
  ["a file that anybody can write names no process", [file(root, 0o666), directory(root)], root],
  ["a file that anybody can replace names no process", [file(root), directory(root, 0o777)], root],
  ["a file that another group can write names no process", [file({ ...root, gid: 1000 }, 0o664)], root],
])("%s", (_what, writable, owner) => expect(mayName(writable, owner)).toBe(false));

describe("a pid file", () => {
  let folder = "";
  const at = (name: string) => join(folder, name);
  beforeEach(() => {
    folder = temporaryFolder({ pid: `${process.pid}\n` });
  });

  it("counts until anybody can write it, or what it stands in", async () => {
    expect(await readPidFile(at("pid"))).toBe(process.pid);
    chmodSync(at("pid"), 0o666);
    expect(await readPidFile(at("pid"))).toBeNull();
    chmodSync(at("pid"), 0o600);
    chmodSync(folder, 0o777);
    expect(await readPidFile(at("pid"))).toBeNull();
  });

  it("counts through a link only where nobody else can set it", async () => {
    mkdirSync(at("open"));
    symlinkSync(at("pid"), at("link"));
    symlinkSync(at("pid"), at("open/link"));
    chmodSync(at("open"), 0o777);
    expect(await readPidFile(at("link"))).toBe(process.pid);
    expect(await readPidFile(at("open/link"))).toBeNull();
  });

  it("is not waited for where a pipe stands in its place", async () => {
    execFileSync("mkfifo", [at("pipe")]);
    expect(await readPidFile(at("pipe"))).toBeNull();
  });
});
