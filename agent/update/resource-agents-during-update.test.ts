import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { temporaryFolder, writeFiles, writeScripts } from "@/agent/testing/files";

const MODULES = "/usr/lib/ocf/lib/understudy";
const AGENTS = "/usr/lib/ocf/resource.d/understudy";
const features = { database: "database-replication", farm: "load-balancing", "cloud-address": "cloud" };
let root: string;

beforeEach(() => {
  root = temporaryFolder();
  mkdirSync(root + AGENTS, { recursive: true });
  cpSync("agent/python", root + MODULES, { recursive: true });
  for (const [agent, feature] of Object.entries(features)) {
    cpSync(`features/${feature}/agent/ocf-lib`, root + MODULES, { recursive: true });
    const program = readFileSync(`features/${feature}/agent/ocf/${agent}`, "utf8");
    writeFileSync(`${root}${AGENTS}/${agent}`, program.replace(MODULES, root + MODULES), { mode: 0o755 });
  }
});

const prepareUpdate = () =>
  spawnSync(resolve("agent/package/preinst"), ["upgrade"], {
    env: { ...process.env, DPKG_ROOT: root, PATH: `${root}/bin:${process.env.PATH}` },
  }).status;

function replaceModules() {
  for (const name of readdirSync(root + MODULES).filter((each) => each.endsWith(".py")))
    writeFileSync(`${root}${MODULES}/${name}`, 'raise ImportError("a module of another build")');
}

const failingAgents = () =>
  Object.keys(features).filter((agent) =>
    spawnSync(`${root}${AGENTS}/${agent}`, ["no-such-action"], { encoding: "utf8" }).stderr.includes(
      "another build",
    ),
  );

test("without preparation, resource agents import the modules that are being replaced", () => {
  replaceModules();
  expect(failingAgents()).toEqual(Object.keys(features));
});

test("during an update, resource agents keep their own modules, also when it is tried again", () => {
  expect(prepareUpdate()).toBe(0);
  replaceModules();
  expect(failingAgents()).toEqual([]);
  expect(prepareUpdate()).toBe(0);
  expect(failingAgents()).toEqual([]);
});

const BUSY = "S_TRANSITION_ENGINE";

test.each([
  ["goes ahead in an idle cluster", "active", "S_IDLE", ["going"], 0],
  ["gives up in a busy cluster", "active", BUSY, ["going"], 75],
  ["gives up while Pacemaker stops", "deactivating", BUSY, ["going"], 75],
  ["goes ahead without Pacemaker", "inactive", BUSY, ["going"], 0],
  ["is rolled back in a busy cluster", "active", BUSY, ["going", "back"], 0],
])("the console's update %s", (_, pacemaker, controller, files, status) => {
  writeScripts(`${root}/bin`, {
    systemctl: `echo ${pacemaker}`,
    crmadmin: `[ "$2" = alpha ] && echo "Controller on alpha in state ${controller}: ok" || echo "Designated Controller is: alpha"`,
    // Each call is a minute later.
    date: `echo >>${root}/minutes; echo $(($(wc -l <${root}/minutes) * 60))`,
    sleep: "",
  });
  for (const name of files) writeFiles(`${root}/var/lib/understudy/update`, { [name]: "" });
  expect(prepareUpdate()).toBe(status);
});
