import { mkdir, symlink, truncate, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";
import { readConfiguration } from "@/features/application-templates/agent/read-configuration";

let folder = "";
beforeEach(() => {
  folder = temporaryFolder();
});

/** `@` in a text stands for the folder. The cluster's disk is mounted at `@/disk`. */
async function read(files: Record<string, string>) {
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), text.replaceAll("@", folder));
  }
  const disk = { mountPoint: join(folder, "disk"), setting: "dir" } as const;
  return readConfiguration({ files: [join(folder, "main")], disk });
}
const namesRead = async (files: Record<string, string>) =>
  Object.keys((await read(files)).digests).map((file) => relative(folder, file));

describe("a configuration is read with its included files", () => {
  const others = { "d/a.conf": "", "d/b.cnf": "", "d/.a.swp": "", "my sites/below/c": "", "disk/e": "" };

  it.each([
    ["\tinclude @/d/*;", ["d/a.conf", "d/b.cnf"]],
    ["http { include d/a.conf; include d/b.cnf; }", ["d/a.conf", "d/b.cnf"]],
    ["IncludeOptional */*.conf\r\n", ["d/a.conf"]],
    ['Include "my sites/"', ["my sites/below/c"]],
    ['ServerRoot "@/d"\nInclude a.conf', ["d/a.conf"]],
    ["include_dir = 'd'\t# include files ending in '.conf'", ["d/a.conf"]],
    ["!includedir @/d/", ["d/b.cnf"]],
    ["!include_try d/*.conf", ["d/a.conf"]],
    ['# include d/*;\n;   include = d/a.conf\n//include "d/b.cnf";', []],
    ["include main; include missing/*; include /dev/null;", []],
    ["include disk/e;", []],
  ])("for %j", async (main, included) => {
    expect(await namesRead({ main, ...others })).toEqual(["main", ...included]);
  });

  it("also where these include others, from the root or from their own folder", async () => {
    const files = {
      main: "include d/site;",
      "d/site": "include top;\ninclude 'near'",
      top: "",
      "d/near": "",
    };
    expect(await namesRead(files)).toEqual(Object.keys(files));
  });

  it("or is called incomplete (L3)", async () => {
    expect((await read({ main: "include huge;", huge: "" })).isComplete).toBe(true);
    await truncate(join(folder, "huge"), 2 ** 30);
    expect((await read({})).isComplete).toBe(false);
  });
});

describe("a data directory", () => {
  it.each([
    ["dir /var/lib/redis", "/var/lib/redis"],
    ["dir ./", "/"],
    ['dir /var/lib/redis\nDIR "@/disk/redis"', null],
    ["dir @/disk\ninclude @/local", "/opt/redis"],
    ["include @/local\ndir @/disk", null],
  ])("set by %j is outside the disk at %j", async (main, outside) => {
    expect((await read({ main, local: "dir /opt/redis" })).dataOutsideDisk).toBe(outside);
  });

  it("may be a link to the disk, while that is mounted on another node", async () => {
    await symlink(join(folder, "disk/redis"), join(folder, "link"));
    expect((await read({ main: "dir @/link" })).dataOutsideDisk).toBeNull();
  });
});
