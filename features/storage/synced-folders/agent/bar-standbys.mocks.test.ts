import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { afterAll, beforeEach, expect, it, vi } from "vitest";
import { ownNodeName } from "@/agent/pacemaker/crm-node";
import { readCrmMon } from "@/agent/pacemaker/live";
import { runCommand } from "@/agent/run-command";
import { barStandbys } from "@/features/storage/synced-folders/agent/bar-standbys";
import { changePlacement, readStoredFolders } from "@/features/storage/synced-folders/agent/cib-folders";
import { lastRecordedAt } from "@/features/storage/synced-folders/agent/last-recorded";
import type { Placement } from "@/features/storage/synced-folders/protocol";

vi.mock("@/agent/pacemaker/crm-node");
vi.mock("@/agent/pacemaker/live");
vi.mock("@/agent/run-command", { spy: true });
vi.mock("@/features/storage/synced-folders/agent/cib-folders");
vi.mock("@/features/storage/synced-folders/agent/last-recorded");

const directory = mkdtempSync(`${tmpdir()}/folder-`);
writeFileSync(`${directory}/page`, "");
const changedAt = Date.now();
const failedSearch = { stdout: "", stderr: "", exitCode: 1 };
let placement: Placement | null;

const runsOn = (...nodes: string[]) =>
  vi.mocked(readCrmMon).mockResolvedValue({ resources: [{ group: "Web", nodes }] } as never);
const lastRoundWasAt = (at: number) => vi.mocked(lastRecordedAt).mockResolvedValue(at);
const duringSearch = (act: () => unknown) =>
  vi.mocked(runCommand).mockImplementationOnce(async () => {
    await act();
    return { stdout: `${directory}\n`, stderr: "", exitCode: 0 };
  });

beforeEach(() => {
  vi.clearAllMocks();
  placement = { active: "alpha", current: ["bravo"], behind: [] };
  vi.mocked(ownNodeName).mockResolvedValue("alpha");
  vi.mocked(readStoredFolders).mockResolvedValue({
    folders: [{ id: "web", group: "Web", settings: { directory }, isHeldBack: true }],
    placements: new Map([["web", { placement }]]),
  } as never);
  vi.mocked(changePlacement).mockImplementation(async (_, change) => {
    placement = change(placement);
    return placement;
  });
  runsOn("alpha");
  lastRoundWasAt(changedAt - 3600_000);
});
afterAll(() => rmSync(directory, { recursive: true }));

it("bars the standby of a folder that has changed since its last round", async () => {
  await barStandbys();
  expect(placement).toMatchObject({ current: [], behind: [{ node: "bravo" }] });
});

it.each([
  ["the search failed (L3)", () => vi.mocked(runCommand).mockResolvedValueOnce(failedSearch)],
  ["the group has stopped during the search", () => duringSearch(() => runsOn())],
])("bars the standby although %s", async (_, arrange) => {
  arrange();
  await barStandbys();
  expect(placement?.current).toEqual([]);
});

it.each([
  ["the folder is unchanged", () => lastRoundWasAt(changedAt)],
  ["it has taken the group over during the search", () => duringSearch(() => runsOn("bravo"))],
  ["it has caught up during the search", () => duringSearch(() => lastRoundWasAt(changedAt))],
])("does not bar the standby if %s", async (_, arrange) => {
  arrange();
  await barStandbys();
  expect(placement?.current).toEqual(["bravo"]);
});

it("searches a large folder to its end, and only once at a time (L6)", async () => {
  duringSearch(barStandbys);
  await barStandbys();
  expect(vi.mocked(runCommand).mock.calls).toMatchObject([["find", expect.anything(), { timeoutMs: 0 }]]);
});
