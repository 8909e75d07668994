import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { afterAll, beforeEach, expect, it, vi } from "vitest";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { installApplication } from "@/features/application-templates/agent/install-application";

/** A Debian server on which each package brings an enabled unit of its own name. */
const installed = new Set<string>();
const manager = {
  readVersions: async () => installed,
  refresh: async () => true,
  readOffered: async (names: string[]) => new Set(names),
  finishInterrupted: vi.fn(),
  install: vi.fn(async (names: string[]) => {
    for (const name of names) installed.add(name);
  }),
};

vi.mock("@/agent/paths", async () => ({ paths: { state: await mkdtemp(`${tmpdir()}/installation-`) } }));
vi.mock("@/agent/run-command", () => ({ runCommand: vi.fn() }));
vi.mock("@/agent/host/system", () => ({ readOsRelease: async () => ({ id: "debian", version: "12" }) }));
vi.mock("@/agent/distribution/package-managers", () => ({ readPackageManager: async () => manager }));
vi.mock("@/agent/distribution/service-starts", () => ({
  withoutStartingServices: (work: () => unknown) => work(),
}));
vi.mock("@/features/application-templates/agent/check-node", () => ({
  readUnit: async (unit: string) => ({ unit, installed: installed.has(unit), atBoot: installed.has(unit) }),
}));

const install = (...packages: string[]) => installApplication({ packages }, { step: () => {} } as never);
const disabled = () => vi.mocked(runCommand).mock.calls.map(([, args]) => args.at(-1));

beforeEach(() => {
  installed.clear();
  vi.clearAllMocks();
});
afterAll(() => rm(paths.state, { recursive: true }));

it.each(["telnetd", "httpd", "understudy", "understudy-agent"])(
  "a request with %s installs nothing",
  async (name) => {
    await expect(install("nginx", name)).rejects.toThrow(`no template that needs ${name},`);
    expect(installed.size).toBe(0);
  },
);

it("a new service is disabled, and one that existed is neither updated nor stopped", async () => {
  installed.add("apache2");
  await install("nginx", "apache2");
  expect(manager.install).toHaveBeenCalledWith(["nginx"], { keepsOthers: true });
  expect(disabled()).toEqual(["nginx"]);
});

it("a failed installation leaves no service enabled", async () => {
  manager.install.mockImplementationOnce(async () => {
    installed.add("nginx");
    throw new Error("disk full");
  });
  await expect(install("nginx", "wget")).rejects.toThrow("disk full");
  expect(disabled()).toEqual(["nginx"]);
});

it("a service that was installed just before a power cut is disabled when the job resumes", async () => {
  installed.add("nginx");
  await writeFile(`${paths.state}/application-installation.json`, '["nginx"]');
  await install("nginx");
  expect(manager.finishInterrupted).toHaveBeenCalled();
  expect(disabled()).toEqual(["nginx"]);
});
