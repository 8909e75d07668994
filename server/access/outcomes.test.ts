import { randomUUID } from "node:crypto";
import { describe, expect, it } from "vitest";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { clusterDisksOf, mountResource } from "@/compiler/editing/cluster-disks";
import { elementXml } from "@/compiler/editing/configuration-elements";
import { settingsOf, withDiskSettings } from "@/compiler/editing/disk-settings";
import { withGroup } from "@/compiler/editing/edit-groups";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { goBack } from "@/compiler/safety/go-back";
import { threeNodes } from "@/compiler/safety/testing/three-nodes";
import { writeDefinitionFile } from "@/features/definition-file/compiler/file-format";
import { importWarnings } from "@/features/definition-file/compiler/import-warnings";
import { checkImport } from "@/features/definition-file/server/import-operation";
import { type Link, remoteSiteJob } from "@/features/storage/remote-site/protocol";
import { exportJob } from "@/features/storage/snapshots/protocol";
import { foldersOf, withFolder } from "@/features/storage/synced-folders/compiler/folders";
import { folderSettingsSchema } from "@/features/storage/synced-folders/protocol";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import { type DangerKind, dangerKindSchema } from "@/protocol/danger";
import { type Definition, groupDefinitionSchema } from "@/protocol/definition";
import { editSchema } from "@/protocol/edit";
import { operationRequestSchema } from "@/protocol/operation";
import { toProblem } from "@/protocol/problem";
import type { Rights } from "@/protocol/role-order";
import { surroundingsOf } from "@/protocol/surroundings";
import { Access } from "@/server/access/access";
import type { DangerParts } from "@/server/access/dangers";
import type { Caller } from "@/server/identity/caller";
import { warningsOf } from "@/server/operations/checks/refuse-unsafe";

const [clusterId, folderId, linkId] = [randomUUID(), randomUUID(), randomUUID()];
const around = surroundingsOf([]);
const edited = (definition: Definition, ...edits: object[]) =>
  applyEdits(
    definition,
    edits.map((edit) => editSchema.parse(edit)),
  );

const disk = mountResource("Store", { device: "/dev/sdb", mountPoint: "/srv/store", fileSystem: "ext4" });
const empty = definitionOfPlan(clusterPlanSchema.parse(threeNodes));
const limited = (definition: Definition, limits: object) =>
  withFolder(definition, {
    id: folderId,
    group: "Web",
    resource: "Web-Sync",
    settings: folderSettingsSchema.parse({ directory: "/srv/www", ...limits }),
  });
const plain = limited(
  withGroup(empty, groupDefinitionSchema.parse({ name: "Store", resources: [disk] })),
  {},
);
const exported = (host: string) =>
  withDiskSettings(plain, disk.name, exportJob, {
    server: { host, port: 22, user: "backup" },
    directory: "/srv/copies",
    keep: 2,
    everyMinutes: 5,
    folder: "store",
  });
const exporting = exported("192.0.2.9");
const key = `ssh-ed25519 ${"A".repeat(68)}`;
const linked = (host: string, more: Partial<Link> = {}) =>
  withDiskSettings(plain, disk.name, remoteSiteJob, {
    id: linkId,
    role: "active",
    term: linkId,
    everyMinutes: 15,
    peerClusterId: linkId,
    peers: [{ host, port: 22, hostKey: key, publicKey: key }],
    ...more,
  });
const onOtherDevice = (definition: Definition) =>
  edited(definition, { type: "set-parameters", resource: disk.name, parameters: { device: "/dev/sdc" } });
const withOption = (name: string, value: string, rule = "") =>
  edited(plain, {
    type: "set-element",
    section: "crm_config",
    id: null,
    xml: `<cluster_property_set id="more">${rule}<nvpair id="more-one" name="${name}" value="${value}"/></cluster_property_set>`,
  });
const later = '<rule id="r" score="1"><date_expression id="d" operation="gt" start="2030-01-01"/></rule>';

const everything: Rights = { console: "administrator", clusters: {} };
const oneCluster: Rights = { console: null, clusters: { [clusterId]: "administrator" } };

/** The dangers of a request, or the code of its refusal. */
function judge(now: Definition, request: object, parts: Partial<DangerParts> = {}, rights = everything) {
  const access = new Access({
    clusterOfServer: () => null,
    clusterOfOperation: async () => null,
    definition: () => now,
    state: () => null,
    revision: async () => now,
    ...parts,
  });
  const by = { via: "token", dangerous: true, user: { name: "ann", rights } } as Caller;
  return access
    .requireOperation(by, operationRequestSchema.parse({ id: randomUUID(), clusterId, ...request }))
    .catch((thrown) => toProblem(thrown).code);
}
const why = { reason: "Planned" };
const change = (...edits: object[]) => ({ type: "configuration.change", expectedRevision: 1, edits, ...why });
const revert = { type: "configuration.revert", expectedRevision: 2, revision: 1, ...why };
/** The XML edit that makes this element of `wanted`. */
const asXml = (wanted: Definition, id: string) => {
  const section = id === "more" ? "crm_config" : "resources";
  return change({
    type: "set-element",
    section,
    id: id === "more" ? null : id,
    xml: elementXml(wanted, section, id),
  });
};
function imported(now: Definition, definition: Definition) {
  const text = writeDefinitionFile({
    version: "1",
    exportedAt: new Date().toISOString(),
    revision: 1,
    definition,
  });
  try {
    return checkImport(now, text, around, null).wanted;
  } catch (thrown) {
    return toProblem(thrown).code;
  }
}
const guardedIn = (definition: Definition) => [
  clusterDisksOf(definition).map((each) => [settingsOf(each, exportJob), settingsOf(each, remoteSiteJob)]),
  foldersOf(definition).map(({ settings }) => settings),
];

/** `element` differs between `now` and `wanted`. `isKept`: Go Back and an import leave it as it is now. */
type Way = [name: string, now: Definition, wanted: Definition, element: string, isKept: boolean];

/** For each danger, the changes of a definition that have it, or why no editor can reach its state. */
const ways: Record<DangerKind, Way[] | string> = {
  "fencing-off": [
    [
      "start-up fencing is switched off by a rule",
      plain,
      withOption("startup-fencing", "false", later),
      "more",
      false,
    ],
  ],
  "export-snapshots": [
    ["an export begins", plain, exporting, "Store", true],
    ["an export gets another server", exporting, exported("192.0.2.8"), "Store", true],
    ["an export ends", exporting, plain, "Store", true],
    ["another device is exported", exporting, onOtherDevice(exporting), "Store", false],
  ],
  "link-sites": [["a link gets other servers", linked("192.0.2.9"), linked("192.0.2.8"), "Store", true]],
  "discard-versions": [
    ["old versions are kept for fewer days", limited(plain, { keepDays: 30 }), plain, "Web", true],
    ["old versions get less space", plain, limited(plain, { keepMib: 1 }), "Web", true],
  ],
  "apply-folder-change": [
    ["a folder no longer asks", plain, limited(plain, { askPercent: 100 }), "Web", true],
  ],
  "fence-node": "an action of a fence device, not a setting",
  "confirm-off": "an action; the setting with its effect is start-up fencing",
  "promote-database":
    "the resource agent decides by the data, and the safety check keeps the current copy allowed",
  "keep-disk-data": "DRBD's constraint is in no definition, and the nodes keep it through every change",
  "choose-folder-copy":
    "the same for the folder's constraint; the safety check refuses to remove a waiting folder",
  "take-over-site": "the safety check refuses a changed role",
  "switch-sites": "the safety check refuses a changed role",
  "evict-node": "no editor changes the nodes",
  "replace-server": "no editor changes the nodes",
  "abandon-data": "no editor has this option, so the safety check refuses",
  "repair-disk": "an action on the nodes",
  "roll-back": "an action on the nodes",
  "delete-kept-files": "an action on the nodes",
  "erase-data": "an editor that deletes an application keeps its data",
  "destroy-cluster": "an action on the nodes",
  "move-console": "an action on the console",
  "approval-off": "it is stored outside the revisions, and a release is refused meanwhile",
};
const reachable = dangerKindSchema.options.flatMap((kind) => {
  const found = ways[kind];
  return typeof found === "string"
    ? []
    : found.map(([name, now, wanted, element, isKept]) => ({ kind, name, now, wanted, element, isKept }));
});

describe.each(reachable)("$name (L1)", ({ kind, now, wanted, element, isKept }) => {
  it("is dangerous as XML, and needs a reason", async () => {
    expect(await judge(now, asXml(wanted, element))).toEqual([kind]);
    expect(await judge(now, { ...asXml(wanted, element), reason: "" })).toBe("reason.needed");
  });

  if (isKept)
    it("is left out by Go Back and an import, which both say so", async () => {
      expect(await judge(now, revert, { revision: async () => wanted })).toEqual([]);
      for (const after of [goBack(now, wanted), imported(now, wanted) as Definition])
        expect(guardedIn(after)).toEqual(guardedIn(now));
      for (const warnings of [
        warningsOf(now, goBack(now, wanted), wanted, around),
        importWarnings(now, wanted),
      ])
        expect(warnings.filter(({ code }) => code === "safety.settings-stay")).toMatchObject([
          { params: { resources: element === "Web" ? "Web-Sync" : disk.name } },
        ]);
    });
  else
    it("is dangerous by Go Back, and refused in an import", async () => {
      expect(await judge(now, revert, { revision: async () => wanted })).toEqual([kind]);
      expect(imported(now, wanted)).toBe("import.dangerous");
    });
});

describe("dialogs and options that reach the same states", () => {
  const synchronise = (settings: object) => ({
    type: "folder.synchronise",
    group: "Web",
    settings: { directory: "/srv/www", ...settings },
    ...why,
  });
  const remove = { type: "folder.remove", resource: "Web-Sync", ...why };
  const evict = { type: "node.evict", node: "alpha", confirmName: "alpha", ...why };
  const switchSites = { type: "remote-site.switch", resource: disk.name, ...why };
  it.each<[object, DangerKind[]]>([
    [change({ type: "set-cluster-options", options: { "startup-fencing": "false" } }), ["fencing-off"]],
    [
      change({ type: "set-parameters", resource: "Web-Sync", parameters: { keep_days: "1" } }),
      ["discard-versions"],
    ],
    [synchronise({ keepMib: 1, askPercent: 90 }), ["apply-folder-change", "discard-versions"]],
    [synchronise({ keepDays: 30, askPercent: 10 }), []],
    [synchronise({ directory: "/srv/spool", keepDays: 1, askPercent: 100 }), []],
    [remove, []],
    [{ ...remove, abandonData: true }, ["abandon-data"]],
    [{ ...evict, abandonData: true }, ["evict-node", "abandon-data"]],
    [switchSites, ["switch-sites"]],
    [{ ...switchSites, force: true }, ["take-over-site"]],
  ])("%j has the dangers %j", async (request, dangers) => {
    expect(await judge(plain, request)).toEqual(dangers);
  });

  it("Restore Configuration is dangerous if it switches fencing off again", async () => {
    const off = edited(empty, { type: "set-fencing", enabled: false, confirmNoFencing: empty.name });
    const putBack = (now: Definition, enabled: boolean) =>
      judge(now, { type: "cluster.put-back", ...why }, { state: () => ({ fencing: { enabled } }) as never });
    expect([await putBack(off, true), await putBack(off, false), await putBack(empty, true)]).toEqual([
      ["fencing-off"],
      [],
      [],
    ]);
  });
});

it("an exported or linked disk can be renamed, tuned and deleted like any other", async () => {
  const rename = change({ type: "rename", id: disk.name, name: "Files" });
  for (const now of [exporting, linked("192.0.2.9")])
    expect(await judge(now, rename, {}, oneCluster)).toEqual([]);
  const slower = asXml(linked("192.0.2.9", { everyMinutes: 60 }), "Store");
  expect(await judge(linked("192.0.2.9"), slower, {}, oneCluster)).toEqual([]);
  const deletion = change({ type: "remove-element", section: "resources", id: "Store" });
  expect(await judge(exporting, deletion)).toEqual([]);
});

it("Go Back warns of nothing if only the states of a linked disk's resources differ", () => {
  const now = linked("192.0.2.9");
  expect(warningsOf(now, goBack(now, now), now, around)).toEqual([]);
});

it.each([
  ["its servers are edited", asXml(linked("192.0.2.8"), "Store")],
  ["its disk is exchanged", asXml(onOtherDevice(linked("192.0.2.9")), "Store")],
  ["its group is deleted", { type: "group.delete", group: "Store" }],
  ["its application is deleted", { type: "application.delete", application: "Store", groups: ["Store"] }],
  ["its cluster is destroyed", { type: "cluster.destroy", confirmName: "Shop", ...why }],
])("a link needs an administrator of everything when %s", async (_, request) => {
  expect(await judge(linked("192.0.2.9"), request, {}, oneCluster)).toBe("access.refused");
  expect(await judge(linked("192.0.2.9"), request)).toBeInstanceOf(Array);
  expect(await judge(plain, request, {}, oneCluster)).toBeInstanceOf(Array);
});

it("Go Back is refused if its revision cannot be read, instead of passing as harmless", async () => {
  const revision = () => Promise.reject(new Error("connection lost"));
  expect(await judge(plain, revert, { revision })).toBe("internal.unexpected");
});
