import { expect, it, vi } from "vitest";
import type { FilesTerm } from "@/features/storage/remote-site/protocol";
import { Site } from "@/features/storage/remote-site/server/site";
import { rehearse, switchSites } from "@/features/storage/remote-site/server/switch-sites";
import { problemError } from "@/protocol/phrase";

vi.mock("@/features/storage/remote-site/server/site", () => ({ Site: { find: vi.fn() } }));

type Role = FilesTerm["role"];

/** A site whose disk holds one text. */
class FakeSite {
  other: FakeSite = this;
  received: string | null = null;
  snapshots: string[] = [];
  kept: string[] = [];
  readonly link: { role: Role };

  constructor(
    public role: Role,
    public data: string,
    public files: FilesTerm | null,
  ) {
    this.link = { role };
  }

  name = "site";
  peer = async () => this.other;
  requirePeer = this.peer;
  owner = async () => ({});
  readTerm = async () => this.files;
  writeTerm = async (files: FilesTerm | null) => Object.assign(this, { files });
  setRole = async (role: Role) => Object.assign(this, { role });
  send = async () => Object.assign(this.other, { received: this.data });
  applyCopy = async () => {
    if (this.received === null) throw problemError({ code: "site.no-copy" });
    this.data = this.received;
  };
  readRole = async () => this.role;
  keepFiles = async () => this.kept.push(this.data);
  setFilesAside = async () => this.snapshots.push(this.data);
  serves = true;
  turnServices = async (to: string) => Object.assign(this, { serves: to === "online" });
  restoreServices = () => this.turnServices("online");
  acceptCopies = async () => {};
  learnNodesOf = this.acceptCopies;
  awaitDisk = this.acceptCopies;
  isHalfApplied = async () => false;
  admit = this.acceptCopies;
  deleteCopies = async () => Object.assign(this, { received: null });
  requireApprovalOfPeer = () => {};
  hasTicket = false;
  grantTicket = async () => Object.assign(this, { hasTicket: true });
  get peerRole() {
    return this.other.role;
  }
}

function ask(
  operation: typeof switchSites | typeof rehearse,
  site: FakeSite,
  other: FakeSite,
  force = false,
  journal = new Map<string, unknown>(),
) {
  [site.other, other.other] = [other, site];
  for (const each of [site, other]) each.link.role = each.role;
  vi.mocked(Site.find).mockResolvedValue(site as never);
  const once = async (name: string, work: () => Promise<unknown>) => {
    if (!journal.has(name)) journal.set(name, await work());
    return journal.get(name);
  };
  return operation({ once } as never, { force } as never, {} as never);
}

function takeOver(site: FakeSite, lost: FakeSite, journal?: Map<string, unknown>) {
  lost.owner = () => Promise.reject(new Error("not mounted"));
  return ask(switchSites, site, lost, true, journal);
}

const stale = (role: Role) => new FakeSite(role, "old", { term: 1, role: "standby" });
const newest = (role: Role) => new FakeSite(role, "new", { term: 2, role: "active" });

it("a switch moves the data after a snapshot, and raises the term (L4)", async () => {
  const [to, from] = [stale("standby"), newest("active")];
  await ask(switchSites, to, from);
  expect(to).toMatchObject({ role: "active", data: "new", snapshots: ["old"], files: { term: 3 } });
  expect(from).toMatchObject({ role: "standby", files: { term: 2, role: "standby" } });
});

it("a rehearsal takes a snapshot first (L4)", async () => {
  const to = stale("standby");
  await ask(rehearse, to, newest("active"));
  expect(to).toMatchObject({ data: "new", snapshots: ["old"] });
});

it("if no site is active, the newest files win in both directions (L7)", async () => {
  for (const [to, from] of [
    [newest("standby"), stale("standby")],
    [stale("standby"), newest("standby")],
  ] as const) {
    await ask(switchSites, to, from);
    expect([to.role, to.data, from.role]).toEqual(["active", "new", "standby"]);
  }
});

it.each([switchSites, rehearse])(
  "a stale site that is called active overwrites nothing (L7)",
  async (operation) => {
    const to = newest("standby");
    await expect(ask(operation, to, stale("active"))).rejects.toThrow(/has newer files/);
    expect(to.data).toBe("new");
  },
);

it("without terms and an active site a person must choose, and the chosen site keeps its files (L3)", async () => {
  const [to, from] = [new FakeSite("standby", "new", null), new FakeSite("standby", "old", null)];
  await expect(ask(switchSites, to, from)).rejects.toThrow(/No site is active/);
  await ask(switchSites, to, from, true);
  expect([to.role, to.data, from.kept]).toEqual(["active", "new", ["old"]]);
});

it("a demoted site's disk says so before its role does", async () => {
  const [kept, demoted] = [newest("active"), new FakeSite("active", "old", { term: 1, role: "active" })];
  demoted.setRole = () => Promise.reject(new Error("interrupted"));
  await expect(ask(switchSites, kept, demoted)).rejects.toThrow("interrupted");
  expect(demoted.files?.role).toBe("standby");
});

it("a takeover deletes no copy that it has not applied (L4)", async () => {
  const [site, lost] = [Object.assign(newest("standby"), { received: "copy" }), stale("active")];
  await takeOver(site, lost);
  expect(site).toMatchObject({ role: "active", data: "new", received: "copy" });
});

it.each<[string, FilesTerm | null, string | null]>([
  ["it has no copy", { term: 1, role: "active" }, null],
  ["it kept a copy from before it was active", { term: 1, role: "active" }, "January"],
  ["an earlier release made the link", null, null],
])("after a switch the old site takes over with its own files if %s (L7)", async (_, files, received) => {
  const old = Object.assign(new FakeSite("active", "June", files), { received });
  const lost = new FakeSite("standby", "", files && { term: 0, role: "standby" });
  await ask(switchSites, lost, old);
  await takeOver(old, lost);
  expect(old).toMatchObject({ role: "active", data: "June", files: { term: 3, role: "active" } });
  expect(lost.files?.term).toBe(2);
});

it("a copy that arrives after a switch replaces the old site's files at a takeover", async () => {
  const [old, lost] = [newest("active"), stale("standby")];
  await ask(switchSites, lost, old);
  old.received = "newer";
  await takeOver(old, lost);
  expect(old.data).toBe("newer");
});

it("a demoted site does not take over with a copy from before it was active (L7)", async () => {
  const [kept, demoted] = [newest("active"), new FakeSite("active", "June", { term: 1, role: "active" })];
  demoted.received = "January";
  await ask(switchSites, kept, demoted);
  await takeOver(demoted, kept);
  expect(demoted).toMatchObject({ role: "active", data: "June", files: { term: 3 } });
});

it("a site that never had the data cannot take over, also after the other was kept active", async () => {
  const active = new FakeSite("active", "June", { term: 1, role: "active" });
  const empty = new FakeSite("standby", "", { term: 0, role: "standby" });
  await ask(switchSites, active, empty);
  await expect(takeOver(empty, active)).rejects.toThrow(/no complete copy/);
  expect(empty.role).toBe("standby");
});

it("Keep Active sets the role again, so that the next copy is due", async () => {
  const kept = newest("active");
  const setRole = vi.spyOn(kept, "setRole");
  await ask(switchSites, kept, new FakeSite("active", "other", { term: 1, role: "active" }));
  expect(setRole).toHaveBeenCalledWith("active");
});

it("a site that has returned as active replaces the one that took over only by force (L7)", async () => {
  const [returned, later] = [new FakeSite("active", "old", { term: 1, role: "active" }), newest("active")];
  await expect(ask(switchSites, returned, later)).rejects.toThrow(/became active after/);
  expect(later).toMatchObject({ role: "active", serves: true, kept: [] });
  await ask(switchSites, returned, later, true);
  expect(later).toMatchObject({ role: "standby", serves: false, kept: ["new"] });
  expect(returned.files).toEqual({ term: 3, role: "active" });
});

it("a site whose files cannot be kept is not demoted, and serves again", async () => {
  const other = new FakeSite("active", "old", { term: 1, role: "active" });
  other.keepFiles = () => Promise.reject(new Error("no room"));
  await expect(ask(switchSites, newest("active"), other)).rejects.toThrow("no room");
  expect(other).toMatchObject({ role: "active", serves: true, files: { term: 1, role: "active" } });
});

it("a takeover does not stop a site that has its disk after all and requires approval (L1)", async () => {
  const [site, other] = [newest("standby"), stale("active")];
  site.requireApprovalOfPeer = () => {
    throw new Error("needs approval");
  };
  await expect(ask(switchSites, site, other, true)).rejects.toThrow("needs approval");
  expect(other).toMatchObject({ role: "active", serves: true });
});

const changes = ["writeTerm", "setRole", "send", "applyCopy", "turnServices", "deleteCopies"] as const;

/** Stops the operation after its nth change, as a crash of the console does. Returns false if it has ended before. */
function crashAfter(nth: number, sites: FakeSite[], start: () => Promise<unknown>): Promise<boolean> {
  let count = 0;
  return new Promise((resolve, reject) => {
    for (const site of sites)
      for (const name of changes) {
        const change: (argument: never) => Promise<unknown> = site[name];
        const counted = async (argument: never) => {
          await change(argument);
          if (++count === nth) await new Promise(() => resolve(true));
        };
        Object.assign(site, { [name]: counted });
      }
    start().then(() => resolve(false), reject);
  });
}

it("a switch that is resumed at any point has every write, also those made while the console was down (L6)", async () => {
  for (let nth = 1; ; nth++) {
    const [to, from, journal] = [stale("standby"), newest("active"), new Map()];
    const run = () => ask(switchSites, to, from, false, journal);
    if (!(await crashAfter(nth, [to, from], run))) return expect(nth).toBeGreaterThan(10);
    if (from.role === "active") Object.assign(from, { data: "later", serves: true });
    await run();
    expect(to).toMatchObject({
      role: "active",
      serves: true,
      data: from.data,
      snapshots: ["old"],
      files: { term: (from.files?.term ?? 0) + 1 },
    });
    expect(from).toMatchObject({ role: "standby", serves: false, files: { role: "standby" } });
  }
});

it("a takeover that is resumed at any point finishes, and keeps the snapshot of the whole old files (L6)", async () => {
  for (let nth = 1; ; nth++) {
    const site = Object.assign(stale("standby"), { received: "copy" });
    const [lost, journal] = [newest("active"), new Map()];
    const run = () => takeOver(site, lost, journal);
    if (!(await crashAfter(nth, [site], run))) return expect(nth).toBeGreaterThan(5);
    await run();
    expect(site).toMatchObject({
      role: "active",
      serves: true,
      data: "copy",
      received: null,
      snapshots: ["old"],
      files: { term: 3 },
    });
  }
});

it("the old site serves again if the new one is lost while the console is down", async () => {
  const [to, from, journal] = [stale("standby"), newest("active"), new Map()];
  const run = () => ask(switchSites, to, from, false, journal);
  await crashAfter(6, [to, from], run);
  expect(from.serves).toBe(false);
  const lost = () => Promise.reject(new Error("not mounted"));
  Object.assign(to, { owner: lost, applyCopy: lost });
  await expect(run()).rejects.toThrow("not mounted");
  expect(from).toMatchObject({ role: "active", serves: true });
});

it("a resumed switch says that the services may be offline if the old site is away, and a repeat completes it", async () => {
  const [to, from, journal] = [stale("standby"), newest("active"), new Map()];
  const run = () => ask(switchSites, to, from, false, journal);
  await crashAfter(6, [to, from], run);
  vi.spyOn(to, "peer").mockResolvedValueOnce(null as never);
  await expect(run()).rejects.toThrow(/offline at both sites/);
  await ask(switchSites, to, from);
  expect(to).toMatchObject({ role: "active", serves: true, data: "new" });
});

it("a site whose files are half replaced cannot be chosen beside a site that has its disk (L4)", async () => {
  const [site, other] = [newest("standby"), stale("active")];
  site.isHalfApplied = async () => true;
  await expect(ask(switchSites, site, other, true)).rejects.toThrow(/only partly applied/);
  expect(other).toMatchObject({ role: "active", serves: true });
});

it.each([
  ["standby", 2],
  ["active", 5],
] as const)(
  "a person lets a site serve while the other is a silent %s; its term is then %i",
  async (role, term) => {
    const site = Object.assign(newest("active"), { peer: async () => null });
    await ask(switchSites, site, stale(role), true);
    expect([site.hasTicket, site.files?.term]).toEqual([true, term]);
  },
);
