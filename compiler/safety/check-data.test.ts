import { describe, expect, it } from "vitest";
import { applicationsOf } from "@/compiler/applications/applications";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { clusterDisksOf, mountResource } from "@/compiler/editing/cluster-disks";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { elementXml } from "@/compiler/editing/configuration-elements";
import { withoutResource } from "@/compiler/editing/deletion";
import { settingsOf, withDiskSettings } from "@/compiler/editing/disk-settings";
import { withGroup, withMember, withOnline } from "@/compiler/editing/edit-groups";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { requireDataSafe } from "@/compiler/safety/check-data";
import { requireSafe } from "@/compiler/safety/check-safety";
import { goBack } from "@/compiler/safety/go-back";
import { requireSafePutBack } from "@/compiler/safety/put-back";
import { stateWith, withForeignClone } from "@/compiler/safety/testing/data-cluster";
import { threeNodeDefinition } from "@/compiler/safety/testing/three-nodes";
import { withElement } from "@/compiler/testing/edits";
import { withDatabase } from "@/features/database-replication/compiler/with-database";
import { importDefinition } from "@/features/definition-file/compiler/import-definition";
import { type Link, remoteSiteJob } from "@/features/storage/remote-site/protocol";
import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { withFolder } from "@/features/storage/synced-folders/compiler/folders";
import { folderSettingsSchema } from "@/features/storage/synced-folders/protocol";
import { type Definition, groupDefinitionSchema, resourceDefinitionSchema } from "@/protocol/definition";
import { editSchema } from "@/protocol/edit";
import { phrase } from "@/protocol/phrase";
import { problemOf } from "@/protocol/testing/problem-of";

const empty = threeNodeDefinition;
const shop = withDatabase(
  empty,
  {
    name: "Shop",
    engine: "postgresql",
    mode: "synchronous",
    address: "192.0.2.60",
    readAddress: "192.0.2.61",
  },
  "192.0.2.0/24",
);
const orders = withReplicatedDisk(empty, { group: "Orders", minor: 0, mountPoint: "/srv/orders" });
const ledger = withForeignClone(empty);
const folder = withFolder(empty, {
  id: crypto.randomUUID(),
  group: "Web",
  resource: "Web-Sync",
  settings: folderSettingsSchema.parse({ directory: "/srv/www" }),
});
const store = withGroup(
  empty,
  groupDefinitionSchema.parse({
    name: "Store",
    resources: [
      { name: "Store-Volumes", type: "ocf:heartbeat:LVM-activate", parameters: { vgname: "Store" } },
      mountResource("Store", { device: "/dev/Store/data", mountPoint: "/srv/store", fileSystem: "ext4" }),
      { name: "Store-Service", type: "systemd:store", parameters: {} },
    ],
  }),
);
const offline = withOnline(folder, "Web", false);
const unknown = { alpha: "unknown", bravo: "unknown", charlie: "unknown" } as const;
const allCurrent = { alpha: "newest", bravo: "current", charlie: "current" } as const;

const withoutSync = (definition: Definition) => withoutResource(definition, "Web-Sync");
const setting = (resource: string, parameters: object) => ({ type: "set-parameters", resource, parameters });
const edited = (definition: Definition, ...edits: object[]) =>
  applyEdits(
    definition,
    edits.map((edit) => editSchema.parse(edit)),
  );

function refusalOf(check: () => void) {
  const problem = problemOf(check);
  return problem && { code: problem.code, ...problem.params };
}
const verdict = (
  before: Definition,
  after: Definition,
  standings: Parameters<typeof stateWith>[1] = allCurrent,
) => refusalOf(() => requireDataSafe(before, after, stateWith(before, standings)));

describe("applications", () => {
  it("have a database's three groups as one, with its addresses and port", () => {
    expect(applicationsOf(shop)).toMatchObject([
      { name: "Web", kinds: [], groups: ["Web"] },
      {
        name: "Shop",
        product: "PostgreSQL",
        groups: ["Shop", "Shop-Replicas", "Shop-Read"],
        rules: ["Shop.with-Shop-Replicas", "Shop.after-Shop-Replicas"],
        endpoints: [
          { address: "192.0.2.60", port: 5432, isReadOnly: false },
          { address: "192.0.2.61", port: 5432, isReadOnly: true },
        ],
      },
    ]);
  });

  it("keep their parts after a rename", () => {
    const renamed = edited(shop, { type: "rename", id: "Shop", name: "Store" });
    expect(applicationsOf(renamed).at(-1)?.groups).toEqual(["Store", "Shop-Replicas", "Shop-Read"]);
  });

  it("contain every group exactly once", () => {
    const all = withForeignClone(
      withReplicatedDisk(shop, { group: "Orders", minor: 0, mountPoint: "/srv/orders" }),
    );
    const names = groupsOf(all).map(({ name }) => name);
    expect(
      applicationsOf(all)
        .flatMap(({ groups }) => groups)
        .sort(),
    ).toEqual(names.sort());
    expect(applicationsOf(all).map(({ name }) => name)).toEqual(["Web", "Shop", "Orders", "Ledger"]);
  });
});

describe("a part without its application (L1)", () => {
  it.each([
    ["Shop-Replicas", "Shop", shop],
    ["Shop-Database", "Shop", shop],
    ["Shop", "Shop", shop],
    ["Shop-Address", "Shop", shop],
    ["Orders-Copies", "Orders", orders],
    ["Orders", "Orders", orders],
    ["Orders-Files", "Orders", orders],
    ["Store-Files", "Store", store],
  ])("%s cannot be deleted without %s", (part, application, before) => {
    expect(verdict(before, withoutResource(before, part))).toMatchObject({
      code: "safety.part-deleted",
      // A clone goes with its only resource.
      part: part === "Shop-Database" ? "Shop-Replicas" : part,
      application,
    });
  });

  it("the rule that ties a group to its disk cannot be deleted as XML", () => {
    const after = edited(orders, {
      type: "remove-element",
      section: "constraints",
      id: "Orders.with-Orders-Copies",
    });
    expect(verdict(orders, after)).toMatchObject({ application: "Orders" });
  });

  it("a second group on the primary does not stand in for the database's address", () => {
    const two = [
      `<rsc_colocation id="w" rsc="Web" with-rsc="Shop-Replicas" with-rsc-role="Promoted" score="INFINITY"/>`,
      `<rsc_order id="wo" first="Shop-Replicas" first-action="promote" then="Web" then-action="start"/>`,
    ].reduce((before, xml) => withElement(before, "constraints", xml), shop);
    const untied = edited(two, { type: "remove-dependency", resource: "Shop", on: "Shop-Replicas" });
    expect(verdict(two, untied)).toMatchObject({ code: "safety.part-changed", part: "Shop" });
    expect(verdict(two, withoutResource(two, "Shop"))).toMatchObject({ code: "safety.part-deleted" });
    expect(verdict(two, edited(two, { type: "rename", id: "Shop", name: "Store" }))).toBeNull();
    expect(verdict(two, withoutResource(two, "Web"))).toBeNull();
  });

  it("a group can take the name that its clone gives up in the same change", () => {
    const swapped = edited(
      shop,
      { type: "rename", id: "Shop-Replicas", name: "Copies" },
      { type: "rename", id: "Shop", name: "Shop-Replicas" },
    );
    expect(verdict(shop, swapped)).toBeNull();
    const service = resourceDefinitionSchema.parse({ name: "Cache", type: "systemd:cache" });
    expect(verdict(withMember(shop, "Shop", service), swapped)).toBeNull();
  });

  it("a folder cannot be taken from a group that waits for its current files, unless they are given up", () => {
    const removing = (alpha: "newest" | "newest, off", abandonData: boolean, part = "Web-Sync") => {
      const state = stateWith(folder, { alpha, bravo: "behind", charlie: "absent" });
      for (const dataSet of state.applications.Web?.dataSets ?? []) dataSet.needsChoice = true;
      return refusalOf(() => requireDataSafe(folder, withoutResource(folder, part), state, { abandonData }));
    };
    expect(removing("newest, off", false)).toMatchObject({ code: "safety.stale-start-away", node: "alpha" });
    expect(removing("newest", true)).toMatchObject({ code: "safety.stale-start", node: "alpha" });
    expect(removing("newest, off", true)).toBeNull();
    expect(removing("newest, off", false, "Web")).toBeNull();
    expect(verdict(folder, withoutSync(folder))).toBeNull();
  });

  it("nor from an offline group that could then start on an old copy", () => {
    expect(verdict(offline, withoutSync(offline), { ...allCurrent, bravo: "behind" })).toMatchObject({
      code: "safety.stale-start",
    });
    expect(verdict(offline, withoutSync(offline))).toBeNull();
  });

  it.each([
    ["newest", "safety.stale-start"],
    ["newest, off", "safety.stale-start-away"],
  ] as const)("nor from a group that should be online, but does not run: alpha %s", (alpha, code) => {
    const removing = (isServed: boolean) => {
      const state = stateWith(folder, { alpha, bravo: "behind", charlie: "behind" });
      Object.assign(state.applications.Web?.dataSets[0] ?? {}, { isServed });
      return refusalOf(() => requireDataSafe(folder, withoutSync(folder), state));
    };
    expect(removing(true)).toBeNull();
    expect(removing(false)).toMatchObject({ code, node: "alpha" });
  });

  it("nor while a node that does not answer may have its current files (L3)", () => {
    expect(verdict(offline, withoutSync(offline), { ...unknown, bravo: "unknown, off" })).toMatchObject({
      code: "safety.copies-away",
      node: "bravo",
    });
    expect(verdict(offline, withoutSync(offline), unknown)).toBeNull();
    expect(verdict(folder, withoutSync(folder), { ...unknown, bravo: "unknown, off" })).toMatchObject({
      code: "safety.copies-away",
    });
  });

  it("nor while a node that answers has not reported the folder (L3)", () => {
    const state = stateWith(offline, { alpha: "unknown, off", bravo: "unknown", charlie: "unknown" });
    const evidence = phrase("reason.folder-not-reported");
    Object.assign(state.applications.Web?.dataSets[0]?.copies[1] ?? {}, { evidence });
    for (const abandonData of [false, true])
      expect(
        refusalOf(() => requireDataSafe(offline, withoutSync(offline), state, { abandonData })),
      ).toMatchObject({ code: "safety.copy-not-reported", node: "bravo" });
  });

  it("a node that may have a folder's only current files stays a possible owner (L3)", () => {
    const state = stateWith(folder, unknown);
    const barred = edited(folder, { type: "set-possible-owners", id: "Web", owners: ["bravo", "charlie"] });
    const barring = () => refusalOf(() => requireDataSafe(folder, barred, state));
    expect(barring()).toBeNull();
    for (const copy of state.applications.Web?.dataSets[0]?.copies ?? [])
      copy.evidence = phrase("reason.folder-stopped");
    expect(barring()).toMatchObject({ code: "safety.copies-unknown", node: "alpha" });
  });

  it("a shared disk can be taken apart from its service downwards", () => {
    ["Store-Service", "Store-Files", "Store-Volumes"].reduce((before, part) => {
      const after = withoutResource(before, part);
      expect(verdict(before, after)).toBeNull();
      return after;
    }, store);
  });

  it("an adopted clone keeps the rule that ties its address to the primary", () => {
    const untied = edited(ledger, { type: "remove-element", section: "constraints", id: "ip-with-pg" });
    expect(verdict(ledger, untied)).toMatchObject({ code: "safety.part-changed", part: "Ledger" });
  });

  it.each([
    ["Web", "behind", folder],
    ["Web", "absent", folder],
    ["pg", "behind", ledger],
    ["ms_pg", "behind", ledger],
  ] as const)("%s keeps its name while a copy is %s (L7)", (id, bravo, before) => {
    const renamed = edited(before, { type: "rename", id, name: "Other" });
    expect(verdict(before, renamed, { ...allCurrent, bravo })).toMatchObject({
      code: "safety.rename-unprotected",
    });
    expect(verdict(before, renamed)).toBeNull();
  });

  it.each([
    ["a folder", folder],
    ["a shared disk", store],
    ["an adopted clone", ledger],
  ])("Restore Configuration does not remove %s", (_what, live) =>
    expect(refusalOf(() => requireSafePutBack(live, empty))).toMatchObject({ code: "safety.put-back" }),
  );

  it("a current copy on a barred node does not count as a survivor", () => {
    const only = (before: Definition, ...owners: string[]) =>
      edited(before, { type: "set-possible-owners", id: "Shop", owners });
    const before = only(shop, "alpha", "charlie");
    expect(verdict(before, only(before, "charlie"), { ...allCurrent, charlie: "behind" })).toMatchObject({
      code: "safety.last-copy-barred",
    });
  });

  it("a database gets no second primary as XML", () => {
    const xml = elementXml(shop, "resources", "Shop-Replicas").replace(
      /(name="promoted-max" value=)"1"/,
      '$1"2"',
    );
    const twice = withElement(shop, "resources", xml, "Shop-Replicas");
    expect(verdict(shop, twice)).toMatchObject({ code: "safety.part-changed", part: "Shop-Replicas" });
    expect(verdict(twice, shop)).toBeNull();
  });

  it("nor through the defaults of all resources", () => {
    const xml = elementXml(shop, "resources", "Shop-Replicas").replace(
      /<nvpair [^>]*name="promoted-max"[^>]*>/,
      "",
    );
    const silent = withElement(shop, "resources", xml, "Shop-Replicas");
    const defaults =
      '<meta_attributes id="two"><nvpair id="two-max" name="promoted-max" value="2"/></meta_attributes>';
    const twice = withElement(silent, "rsc_defaults", defaults);
    expect(verdict(silent, twice)).toMatchObject({ code: "safety.part-changed" });
  });

  it("a mount cannot be pointed at another device", () => {
    const after = edited(orders, setting("Orders-Files", { device: "/dev/sdb" }));
    expect(verdict(orders, after)).toMatchObject({ code: "safety.part-changed", part: "Orders-Files" });
  });

  it("Go Back and an import neither remove a database or a disk, nor bring a database back", () => {
    for (const restore of [goBack, importDefinition]) {
      const restoring = (now: Definition, earlier: Definition) => verdict(now, restore(now, earlier));
      expect(restoring(shop, empty)).toEqual({ code: "safety.application-deleted", application: "Shop" });
      expect(restoring(orders, empty)).toEqual({ code: "safety.application-deleted", application: "Orders" });
      expect(restoring(empty, shop)).toEqual({ code: "safety.not-set-up", application: "Shop" });
    }
  });

  it("an adopted clone cannot be deleted below its address, but after it", () => {
    expect(verdict(ledger, withoutResource(ledger, "ms_pg"))).toEqual({
      code: "safety.group-stranded",
      group: "Ledger",
      clone: "ms_pg",
    });
    const alone = withoutResource(ledger, "Ledger");
    expect(verdict(ledger, alone)).toBeNull();
    expect(verdict(alone, withoutResource(alone, "ms_pg"))).toBeNull();
  });

  it("the application's own operation may delete all of it", () => {
    const after = ["Shop", "Shop-Replicas", "Shop-Read"].reduce(withoutResource, shop);
    expect(refusalOf(() => requireDataSafe(shop, after, null, { managed: ["database"] }))).toBeNull();
  });

  it.each([
    ["a new mode", shop, setting("Shop-Database", { mode: "asynchronous" })],
    ["a new address", shop, setting("Shop-Address", { ip: "192.0.2.70" })],
    [
      "deleting the read address",
      shop,
      { type: "delete-resource", resource: "Shop-Read-Address", dependants: [] },
    ],
    ["renaming the group", orders, { type: "rename", id: "Orders", name: "Sales" }],
    ["renaming the mount", orders, { type: "rename", id: "Orders-Files", name: "Data" }],
    ["renaming the clone", orders, { type: "rename", id: "Orders-Copies", name: "Mirror" }],
  ])("%s stays possible", (_what, before, edit) => {
    expect(verdict(before, edited(before, edit))).toBeNull();
  });
});

describe.each([
  ["a database", "Shop", shop],
  ["a replicated disk", "Orders", orders],
])("the only current copy of %s (L1, L3)", (_what, application, before) => {
  const alone = { alpha: "newest", bravo: "behind", charlie: "copying" } as const;
  const evicted = withoutNode(before, "alpha");

  /** A state in which alpha has writes that the others have not fetched yet. */
  function needingAlpha(standings: Parameters<typeof stateWith>[1]) {
    const state = stateWith(before, standings);
    Object.assign(state.applications[application]?.dataSets[0]?.copies[0] ?? {}, { isNeeded: true });
    return state;
  }

  it("is not evicted", () => {
    expect(verdict(before, evicted, alone)).toEqual({
      code: "safety.last-copy-leaves",
      node: "alpha",
      application,
    });
    expect(verdict(before, evicted)).toBeNull();
    expect(verdict(before, withoutNode(before, "bravo"), alone)).toBeNull();
  });

  it("is not replaced by an empty server while it is off", () => {
    const nodes = before.nodes.map((node) =>
      node.name === "alpha" ? { ...node, serverId: crypto.randomUUID() } : node,
    );
    expect(verdict(before, { ...before, nodes }, { ...alone, alpha: "newest, off" })).toMatchObject({
      code: "safety.last-copy-away",
    });
    expect(
      verdict(before, { ...before, nodes }, { ...alone, alpha: "unknown, off", bravo: "newest" }),
    ).toBeNull();
  });

  it("does not leave after a move, until its last writes have been fetched (L4)", () => {
    const state = needingAlpha({ ...allCurrent, alpha: "current", bravo: "newest" });
    expect(refusalOf(() => requireDataSafe(before, evicted, state))).toMatchObject({
      code: "safety.copy-needed",
      node: "alpha",
    });
  });

  it("is not given up while its last writes can be fetched, although its host report is late (L4)", () => {
    const state = needingAlpha({ ...allCurrent, alpha: "unknown, off", bravo: "newest" });
    expect(refusalOf(() => requireDataSafe(before, evicted, state, { abandonData: true }))).toMatchObject({
      code: "safety.copy-needed",
    });
  });

  it("is given up only on request, and only on a node that does not answer (L4)", () => {
    const abandoning = (alpha: "newest" | "newest, off" | "unknown, off") =>
      refusalOf(() =>
        requireDataSafe(before, evicted, stateWith(before, { ...alone, alpha }), { abandonData: true }),
      );
    expect(abandoning("newest, off")).toBeNull();
    expect(abandoning("unknown, off")).toBeNull();
    expect(abandoning("newest")).toMatchObject({ code: "safety.last-copy-leaves" });
  });

  it.each(["Promoted", "Unpromoted"])("is not barred from the role %s by XML", (role) => {
    const clone = applicationsOf(before).at(-1)?.groups[1];
    const xml = `<rsc_location id="no" rsc="${clone}" role="${role}" node="alpha" score="-1000000"/>`;
    const barred = withElement(before, "constraints", xml);
    expect(verdict(before, barred, alone)).toMatchObject({ code: "safety.last-copy-barred" });
  });

  it("is not barred by a rule", () => {
    const barred = (operation: string) => {
      const condition = `<expression id="no.name" attribute="#uname" operation="${operation}" value="ALPHA"/>`;
      const xml = `<rsc_location id="no" rsc="${application}"><rule id="no.rule" score="-INFINITY">${condition}</rule></rsc_location>`;
      return withElement(before, "constraints", xml);
    };
    expect(verdict(before, barred("eq"), alone)).toMatchObject({ code: "safety.last-copy-barred" });
    expect(verdict(before, barred("ne"), alone)).toBeNull();
  });

  it("is not removed by Put Back, which may restore its parts", () => {
    expect(refusalOf(() => requireSafePutBack(before, empty))).toEqual({
      code: "safety.put-back",
      application,
    });
    expect(refusalOf(() => requireSafePutBack(empty, before))).toBeNull();
  });

  it("is not barred from running it", () => {
    const barred = edited(before, {
      type: "set-possible-owners",
      id: application,
      owners: ["bravo", "charlie"],
    });
    expect(verdict(before, barred, alone)).toMatchObject({ code: "safety.last-copy-barred" });
    expect(verdict(before, barred)).toBeNull();
  });

  it("is not forgotten by a rename", () => {
    const from = applicationsOf(before).at(-1)?.groups[1];
    const renamed = edited(before, { type: "rename", id: from, name: "Mirror" });
    expect(verdict(before, renamed, alone)).toMatchObject({
      code: "safety.rename-unprotected",
      node: "bravo",
    });
  });

  it("may be on any node while nothing is known", () => {
    expect(verdict(before, evicted, unknown)).toMatchObject({ code: "safety.copies-unknown" });
    expect(refusalOf(() => requireDataSafe(before, evicted, null))).toMatchObject({
      code: "safety.copies-unknown",
    });
  });
});

describe.each([
  ["replicated", "Orders", orders],
  ["shared", "Store", store],
])("a %s disk on several nodes", (_, application, disk) => {
  const unfenced = (definition: Definition) =>
    edited(definition, { type: "set-fencing", enabled: false, confirmNoFencing: "Shop" });
  const refused = { code: "safety.data-without-fencing", application };

  it("keeps fencing on, and is not created without it", () => {
    expect(refusalOf(() => requireSafe(disk, unfenced(disk)))).toEqual(refused);
    expect(refusalOf(() => requireSafe(unfenced(empty), unfenced(disk)))).toEqual(refused);
  });

  it("gets no second node without fencing", () => {
    const two = withoutNode(unfenced(disk), "charlie");
    expect(refusalOf(() => requireSafe(withoutNode(two, "bravo"), two))).toEqual(refused);
  });
});

describe("a site's role and term (L7)", () => {
  const service = resourceDefinitionSchema.parse({ name: "Server", type: "ocf:pacemaker:Dummy" });
  const unlinked = withMember(orders, "Orders", service);
  const id = crypto.randomUUID();
  const site = (role: Link["role"]) => {
    const link: Link = {
      id,
      role,
      term: crypto.randomUUID(),
      everyMinutes: 15,
      peerClusterId: id,
      peers: [],
    };
    return withOnline(
      withDiskSettings(unlinked, "Orders-Files", remoteSiteJob, link),
      "Server",
      role === "active",
    );
  };
  const [active, standby] = [site("active"), site("standby")];
  const factsOf = (definition: Definition) => ({
    link: clusterDisksOf(definition).map((disk) => settingsOf(disk, remoteSiteJob)),
    serves: groupsOf(definition)
      .flatMap(({ resources }) => resources)
      .find(({ name }) => name === "Server")?.online,
  });

  it("stay through Go Back and an import, and so do its services", () => {
    for (const restore of [goBack, importDefinition])
      for (const [now, earlier] of [
        [active, standby],
        [standby, active],
        [standby, unlinked],
        [unlinked, active],
      ] as const) {
        const after = restore(now, earlier);
        expect(factsOf(after)).toEqual(factsOf(now));
        expect(verdict(now, after)).toBeNull();
      }
  });

  it("are not restored by Put Back after the console was restored from a backup", () => {
    for (const live of [standby, unlinked])
      expect(refusalOf(() => requireSafePutBack(live, active))).toMatchObject({ code: "safety.put-back" });
    expect(refusalOf(() => requireSafePutBack(active, active))).toBeNull();
  });

  it("cannot be edited", () => {
    expect(verdict(active, standby)).toEqual({ code: "safety.facts-changed", application: "Orders" });
    expect(verdict(active, unlinked)).toMatchObject({ code: "safety.application-deleted" });
  });
});
