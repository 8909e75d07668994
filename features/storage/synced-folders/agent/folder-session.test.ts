import { existsSync } from "node:fs";
import { describe, expect, it, onTestFinished } from "vitest";
import { temporaryFolder, writeFiles } from "@/agent/testing/files";
import { Session } from "@/features/storage/synced-folders/agent/session";

const SERVE = `import sys
top, *sys.path[:0] = sys.argv[1:]
import folder_config, folder_inotify
folder_config.CIB, folder_config.RECORDS = top + "/cib", top + "/records"
folder_inotify.watches_allowed = lambda: 3
import folder_session
folder_session.Session("id", set()).serve()`;
const MODULES = ["agent/python", "features/storage/synced-folders/agent/ocf-lib"].map(
  (path) => `${process.cwd()}/${path}`,
);

async function indexed() {
  const top = temporaryFolder({ "records/id/peers.json": "[{},{}]", "folder/page": "" });
  const write = (path: string, text = "") => writeFiles(top, { [path]: text });
  const cib = `<cib><configuration><resources><primitive type="synced-folder"><instance_attributes>
    <nvpair name="folder_id" value="id"/><nvpair name="directory" value="${top}/folder"/>
    </instance_attributes></primitive></resources></configuration></cib>`;
  write("cib", cib);
  const session = new Session(["python3", ["-Bc", SERVE, top, ...MODULES]]);
  onTestFinished(() => session.close());
  const request = { name: "changes", scans: true, announces: false, wasEqual: true, excludes: [] };
  const changes = (other = {}) => session.ask(`${JSON.stringify({ ...request, ...other })}\n`);
  expect(await changes()).toMatchObject({ isWatched: true });
  return { top, cib, write, changes };
}

describe.runIf(process.platform === "linux")("a session", () => {
  it("notes equal copies only after a scan that finds no change (L2)", async () => {
    const { top, write, changes } = await indexed();
    write("folder/new");
    await changes();
    await changes({ scans: false });
    expect(existsSync(`${top}/records/id-local/equal`)).toBe(false);
    await changes();
    expect(existsSync(`${top}/records/id-local/equal`)).toBe(true);
  });

  it("ignores a database while it is left out", async () => {
    const { write, changes } = await indexed();
    await changes({ excludes: ["/db/"] });
    write("folder/db/table");
    expect(await changes({ excludes: ["/db/"] })).toMatchObject({ paths: [], files: 1 });
    expect(await changes()).toMatchObject({ paths: [""], files: 2 });
  });

  it("shares the watches with the peers of a new folder", async () => {
    const { cib, write, changes } = await indexed();
    write("records/other/peers.json", "[{},{}]");
    write("cib", `${cib}\n`);
    expect(await changes()).toMatchObject({ isWatched: false });
  });

  it("ends when a node is evicted (L5)", async () => {
    const { write, changes } = await indexed();
    write("records/id/peers.json", "[{}]");
    await expect(changes()).rejects.toThrow("nodes have changed");
  });
});
