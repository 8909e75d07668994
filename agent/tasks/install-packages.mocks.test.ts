import { readFile } from "node:fs/promises";
import { expect, it, vi } from "vitest";
import { emptyDirectory } from "@/agent/empty-directory";
import { readExistingCluster } from "@/agent/host/existing-cluster";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { installPackages } from "@/agent/tasks/install-packages";

vi.mock("node:fs/promises");
vi.mock("@/agent/empty-directory");
vi.mock("@/agent/run-command");
vi.mock("@/agent/write-atomically");
vi.mock("@/agent/distribution/find-packages", () => ({
  findPackages: async (names: string[]) => ({ names, unavailable: [] }),
}));
vi.mock("@/agent/distribution/service-starts");
vi.mock("@/agent/host/existing-cluster", () => ({ readExistingCluster: vi.fn() }));
vi.mock("@/agent/host/packages", () => ({ readVersions: async () => ({ corosync: "3", pacemaker: "2" }) }));
vi.mock("@/agent/host/services", () => ({ readServices: async () => ({ corosync: { active: true } }) }));
vi.mock("@/features/agent", () => ({ agentFeatures: [] }));

/** Repeats an interrupted installation of `missing` while Corosync runs. Returns whether Corosync is stopped and disabled. */
async function resume(missing: string[], corosyncConf: boolean, hadCib = false): Promise<boolean> {
  const record = JSON.stringify({ missing, wasClusterActive: false, hadCib });
  vi.mocked(readFile).mockImplementation(async (file) => (file === paths.installation ? record : ""));
  vi.mocked(readExistingCluster).mockResolvedValue({ corosyncConf, cib: true, name: null });
  vi.mocked(runCommand).mockClear();
  vi.mocked(emptyDirectory).mockClear();
  await installPackages({ packages: ["corosync", "pacemaker"] }, { step() {} } as never);
  return vi.mocked(runCommand).mock.calls.some(([, args]) => args?.includes("corosync.service"));
}

it("Corosync is disabled if a restart during its first installation has started it with Debian's example", async () => {
  expect(await resume(["corosync", "pacemaker"], false)).toBe(true);
});

it("the record of an old installation never stops a cluster that was configured since", async () => {
  expect(await resume(["corosync", "pacemaker"], true)).toBe(false);
});

it("a Corosync that was installed before the interrupted installation keeps running", async () => {
  expect(await resume(["pacemaker"], false)).toBe(false);
});

it("only a CIB that Pacemaker wrote during the interrupted installation is removed", async () => {
  await resume(["corosync", "pacemaker"], false);
  expect(emptyDirectory).toHaveBeenCalledWith(paths.cib);
  await resume(["corosync", "pacemaker"], false, true);
  expect(emptyDirectory).not.toHaveBeenCalled();
  await resume(["corosync", "pacemaker"], true);
  expect(emptyDirectory).not.toHaveBeenCalled();
});
