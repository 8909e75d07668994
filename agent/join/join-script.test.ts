import { spawnSync } from "node:child_process";
import { readFile, symlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryFolder, writeScripts } from "@/agent/testing/files";
import { problemError } from "@/protocol/phrase";

const debian = { dpkg: "exit 0", "apt-get": "exit 1" };
const joined = { ...debian, "identity.json": "" };

/**
 * Runs join.sh on a server that has only these tools and files, and returns the error output. Unless `curl` is given, the
 * download fails.
 */
async function runScript(files: Record<string, string>, env: Record<string, string> = {}): Promise<string> {
  const folder = temporaryFolder();
  writeScripts(folder, { id: "echo 0", curl: 'echo "$@" >&2; exit 7', systemctl: "exit 1", ...files });
  for (const name of ["chmod", "mktemp", "rm", "sed", "tail"])
    await symlink(`/usr/bin/${name}`, join(folder, name));
  const script = await readFile("agent/join.sh", "utf8");
  return spawnSync("/bin/sh", {
    input: script.replaceAll("/etc/understudy", folder).replace("/usr/bin/node", join(folder, "node")),
    env: { ...process.env, PATH: folder, UNDERSTUDY_TOKEN: "token", ...env },
    encoding: "utf8",
  }).stderr;
}

it("refuses a joined server before it fetches the package", async () => {
  expect(await runScript(joined)).toContain("has already joined");
});

it("fetches the package for a new server, and for one that joins again", async () => {
  expect(await runScript(debian)).toContain("could not be fetched");
  expect(await runScript(joined, { UNDERSTUDY_AGAIN: "1" })).toContain("could not be fetched");
});

it("fetches the system's own format, also where the other format's tools are installed", async () => {
  expect(await runScript({ ...debian, dnf: "" })).toContain("/agent.deb");
  expect(await runScript({ ...debian, dpkg: "exit 1", dnf: "" })).toContain("/agent.rpm");
  expect(await runScript({ "apt-get": "", zypper: "" })).toContain("/agent.rpm");
  expect(await runScript({})).toContain("no apt, dnf or zypper");
});

const oldNode = { node: "echo v16.20.2", getconf: "echo glibc 2.28", uname: "echo aarch64" };

it.each([
  ["Ubuntu from 24.04", debian],
  ["dnf module install", { dnf: "" }],
  ["zypper install", { zypper: "" }],
])(
  "names the cure for an old Node if the console has none for this architecture: %s",
  async (cure, tools) => {
    const curl = 'case "$*" in */aarch64/node.*) echo 422 ;; *) echo 200 ;; esac';
    const said = await runScript({ ...tools, ...oldNode, curl });
    expect(said).toContain("the console did not send Node (HTTP 422). Nothing was changed.");
    expect(said).toContain(cure);
    expect(await runScript({ ...tools, ...oldNode, curl, node: "echo v18.0.0" })).not.toContain("Node");
  },
);

it.each([
  ["glibc 2.17", "echo glibc 2.17"],
  ["another C library", "exit 1"],
])("refuses the console's Node for a server with %s", async (libc, getconf) => {
  expect(await runScript({ ...debian, ...oldNode, curl: "echo 200", getconf })).toContain(
    `needs glibc 2.28 or newer, but this server has ${libc}. Nothing was changed.`,
  );
});

it("prints why the console has no package for this server", async () => {
  const { problem } = problemError({ code: "agent.format-not-built", params: { format: "rpm" } });
  const curl = 'until [ "$1" = -o ]; do shift; done; echo "$ANSWER" >"$2"; echo 409';
  expect(await runScript({ dnf: "", curl }, { ANSWER: JSON.stringify(problem) })).toContain(problem.message);
});

it("runs apt without the token, and keeps needrestart from restarting services", async () => {
  const apt = 'echo "suspend=$NEEDRESTART_SUSPEND token=$UNDERSTUDY_TOKEN."; exit 100';
  expect(await runScript({ ...debian, curl: "echo 200", "apt-get": apt })).toContain("suspend=1 token=.");
});
