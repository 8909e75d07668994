import {
  type Bad,
  badFailoverLimit,
  MISSING,
  notAddresses,
  notBooleans,
  notChoices,
  notIds,
  notLists,
  notNames,
  notNodes,
  notNull,
  notTexts,
  notUuids,
  notWholeNumbers,
} from "@/protocol/testing/bad-values";

const unknown = "Nowhere";
const r = { resource: "Server" };
const n = { node: "alpha" };
const iqn = "iqn.2026-01.com.example:array";
const nodes: Bad = { node: [...notNodes, MISSING] };
const notAnyNode = notNodes.filter((node) => node !== "nowhere");
const notIscsiNames = [...notTexts, "", "array", "iqn.a/../b"];
const notPaths = [...notTexts, "", "/", "www", "/srv/../etc", "/srv//www", "/a\nb"];
const failoverLimit = { threshold: 10, periodHours: 6 };
const newDisk: Bad = {
  fileSystem: [...notChoices, "ntfs"],
  owner: notNull(notAnyNode),
  ...badFailoverLimit,
};
/** JSON says null for what is no number, and null is valid in these fields. */
const orNull = (values: readonly unknown[]) =>
  values.filter((each) => typeof each !== "number" || Number.isFinite(each));
const notCounts = (min: number, max: number) => [...notWholeNumbers(min, max), MISSING];

const access = {
  good: { initiators: [iqn], secrets: { chap: { user: "cluster", password: "s3cret" } } },
  bad: {
    initiators: [...notLists, MISSING, []],
    "initiators.*": notIscsiNames,
    "secrets.chap.user": [MISSING, "", "a b"],
    "secrets.chap.password": [MISSING, "", "a\nb"],
  },
};

/** The part of bad-requests.ts about disks. `on`: its bad clusters; `needed`, `reason`: its bad reasons, where one is required and where not. */
export function badDiskRequests(
  clusterId: string,
  { on, needed, reason }: Record<"on" | "needed" | "reason", Bad>,
): Record<string, { good: Record<string, unknown>; bad: Bad }> {
  const ofDisk = (good: object = {}, bad: Bad = {}) => ({
    good: { clusterId, ...r, ...good },
    bad: { ...on, resource: [...notIds, MISSING], ...bad },
  });
  const ofSnapshot = (good: object = {}, bad: Bad = {}) =>
    ofDisk(
      { ...n, snapshot: "data-1", ...good },
      { node: [...notAnyNode, MISSING], snapshot: [...notTexts, MISSING, "", "..", "--all", "a/b"], ...bad },
    );
  return {
    "iscsi.connect": {
      good: {
        clusterId,
        address: "192.0.2.9",
        port: 3260,
        target: null,
        secrets: { chap: { user: "cluster", password: "s3cret" } },
      },
      bad: {
        ...on,
        address: [...notTexts, MISSING, "", "array", "--login"],
        secondAddress: ["", "array", 7],
        port: [...notWholeNumbers(1, 65_535), MISSING],
        target: ["", "array", "iqn.a/../b", MISSING],
        "secrets.chap.user": [...notTexts, MISSING, "", "a b"],
        "secrets.chap.password": [...notTexts, MISSING, "", "a\nb"],
      },
    },
    "folder.synchronise": {
      good: {
        clusterId,
        group: "Web",
        settings: {
          directory: "/srv/www",
          direction: "one-way",
          excludes: ["*.log"],
          owners: "names",
          pauseSeconds: 1,
          port: 22,
          askPercent: 50,
          keepDays: 7,
          keepMib: 1024,
        },
      },
      bad: {
        ...on,
        ...reason,
        group: [...notIds, MISSING],
        "settings.directory": [...notPaths, MISSING],
        "settings.direction": notChoices,
        "settings.owners": notChoices,
        "settings.excludes": notLists,
        "settings.excludes.*": ["", "a,b", "a\nb"],
        "settings.askPercent": notWholeNumbers(1, 100),
        "settings.keepDays": notWholeNumbers(1, 3650),
        "settings.keepMib": notWholeNumbers(1, 10_000_000),
        "settings.pauseSeconds": notWholeNumbers(1, 3600),
        "settings.port": notWholeNumbers(1, 65_535),
      },
    },
    "folder.remove": ofDisk({ abandonData: false }, { ...reason, abandonData: notBooleans }),
    "folder.choose-copy": {
      good: { clusterId, ...r, ...n, reason: "Lost for good" },
      bad: { ...on, ...nodes, ...needed, resource: [...notIds, MISSING, unknown] },
    },
    "folder.answer": ofDisk(
      { question: clusterId, answer: "apply", reason: "Intended" },
      { ...needed, question: [...notTexts, MISSING, "../a"], answer: [...notChoices, MISSING] },
    ),
    "folder.accept-file-systems": ofDisk(
      { ...n, digest: "0123abcd" },
      { ...nodes, digest: [...notTexts, MISSING, ""] },
    ),
    "folder.restore-versions": ofDisk(
      { ...n, keys: ["kept/a"] },
      { ...nodes, keys: [...notLists, MISSING, []], "keys.*": ["/etc", "kept/../key"] },
    ),
    "folder.discard-versions": ofDisk(
      { ...n, keys: ["kept/a"], withOlder: false, reason: "Reviewed" },
      {
        ...nodes,
        ...needed,
        withOlder: notBooleans,
        keys: [...notLists, MISSING, []],
        "keys.*": ["/etc", "kept/../key"],
      },
    ),
    "folder.watch": {
      good: { clusterId, group: "Web", paths: ["/etc/nginx"] },
      bad: { ...on, group: [...notIds, MISSING], paths: [...notLists, MISSING], "paths.*": notPaths },
    },
    "iscsi.disconnect": {
      good: { clusterId, target: "iqn.2026-01.com.example:array" },
      bad: { ...on, target: [...notTexts, MISSING, "", "iqn.a/../b"] },
    },
    "shared-disk.create": {
      good: {
        clusterId,
        name: "Data",
        device: "/dev/sdb",
        mountPoint: "/srv/data",
        reservePercent: 20,
        failoverLimit,
      },
      bad: {
        ...on,
        name: [...notNames, MISSING],
        device: [...notTexts, MISSING, "", "sdb"],
        mountPoint: [...notTexts, MISSING, "", "/etc/x"],
        ...newDisk,
        layout: notChoices,
        reservePercent: [...notWholeNumbers(0, 80), MISSING],
      },
    },
    "replicated-disk.create": {
      good: {
        clusterId,
        name: "Data",
        network: "Private",
        mountPoint: "/srv/data",
        failoverLimit,
        disks: ["alpha", "beta"].map((node) => ({ node, device: "/dev/sdb" })),
      },
      bad: {
        ...on,
        name: [...notNames, MISSING],
        network: [...notNames, MISSING],
        disks: [...notLists, MISSING, []],
        "disks.*.node": [...notNodes.filter((node) => node !== "nowhere"), MISSING],
        ...newDisk,
        source: notNull(notAnyNode),
        "disks.*.device": [...notTexts, MISSING, "", "sdb", "/etc/passwd", "/dev/../etc/passwd", "/dev/a b"],
        mountPoint: [...notTexts, MISSING, "", "srv", "/", "/etc/x", "/srv/../etc"],
      },
    },
    "database.create": {
      good: {
        clusterId,
        name: "Shop",
        engine: "postgresql",
        source: "alpha",
        network: "Private",
        address: "192.0.2.9",
      },
      bad: {
        ...on,
        name: [...notNames, MISSING],
        network: [...notNames, MISSING],
        engine: [...notChoices, MISSING],
        mode: notChoices,
        source: [...notAnyNode, MISSING],
        address: [...notAddresses, MISSING],
        readAddress: notNull(notAddresses),
        instance: [...notTexts, "", "main", "15/../x", "15/-o"],
        admitClients: notBooleans,
        setAside: notBooleans,
      },
    },
    "database.delete": ofDisk(),
    "database.repair": ofDisk(),
    "database.release-log": ofDisk(),
    "database.add-standby": ofDisk(n, nodes),
    "database.copy": ofDisk(n, nodes),
    "database.promote": ofDisk(
      { ...n, acceptLoss: true, reason: "Burnt" },
      { ...nodes, ...needed, acceptLoss: [false, MISSING] },
    ),
    "replicated-disk.delete": {
      good: { clusterId, name: "Data" },
      bad: { ...on, name: [...notNames, MISSING] },
    },
    "replicated-disk.configure": {
      good: { clusterId, ...r, settings: { mode: "synchronous", copyLimitMib: 50, compareEveryDays: 30 } },
      bad: {
        ...on,
        resource: [...notIds, MISSING, unknown],
        "settings.mode": [...notTexts, MISSING, "C"],
        newSecret: notBooleans,
        "settings.copyLimitMib": [...notWholeNumbers(1, 4096), MISSING],
        "settings.compareEveryDays": orNull(notWholeNumbers(1, 365)),
      },
    },
    "replicated-disk.compare": {
      good: { clusterId, ...r },
      bad: { ...on, resource: [...notIds, MISSING, unknown] },
    },
    "replicated-disk.grow": {
      good: { clusterId, ...r, sizeMib: 200, deleteSnapshots: [{ node: "alpha", name: "data-1" }] },
      bad: {
        ...on,
        resource: [...notIds, MISSING, unknown],
        sizeMib: notWholeNumbers(1, 1024 ** 3),
        deleteSnapshots: notLists,
        "deleteSnapshots.*.node": [...notAnyNode, MISSING],
        "deleteSnapshots.*.name": [...notTexts, MISSING, "", "-f", "a/b"],
      },
    },
    "replicated-disk.repair": {
      good: { clusterId, ...r, ...n, reason: "Bad block" },
      bad: { ...on, ...nodes, ...needed, resource: [...notIds, MISSING, unknown] },
    },
    "replicated-disk.replace": {
      good: { clusterId, ...r, ...n, device: "/dev/sdc" },
      bad: {
        ...on,
        ...nodes,
        resource: [...notIds, MISSING, unknown],
        device: [...notTexts, MISSING, "", "sdb", "/dev/../etc/passwd"],
      },
    },
    "replicated-disk.keep-data": {
      good: { clusterId, ...r, ...n, reason: "Newest" },
      bad: { ...on, ...nodes, ...needed, snapshot: notBooleans, resource: [...notIds, MISSING, unknown] },
    },
    "cluster-disk.undo": { good: { clusterId, name: "Data" }, bad: { ...on, name: [...notNames, MISSING] } },
    "shared-disk.reserve": { good: { clusterId }, bad: on },
    "iscsi-target.create": ofDisk(
      { target: iqn, address: "192.0.2.9", sizeMib: 64, ...access.good },
      {
        target: [...notIscsiNames, MISSING, `${iqn}A`],
        address: [...notAddresses, MISSING],
        sizeMib: notCounts(8, 2 ** 24),
        ...access.bad,
      },
    ),
    "iscsi-target.set-access": ofDisk(access.good, access.bad),
    "snapshot.take": ofDisk(),
    "snapshot.export": ofDisk(),
    "snapshot.configure": ofDisk(
      { settings: { hourly: 0, daily: 3, weekly: 1, sizeMib: 64, hook: null } },
      {
        "settings.hourly": notCounts(0, 48),
        "settings.daily": notCounts(0, 48),
        "settings.weekly": notCounts(0, 48),
        "settings.sizeMib": orNull(notCounts(4, 2 ** 24)),
        "settings.hook": ["", "quiesce", "--all"],
      },
    ),
    "snapshot.mount": ofSnapshot({ mounted: true }, { mounted: [...notBooleans, MISSING] }),
    "snapshot.delete": ofSnapshot(),
    "snapshot.enlarge": ofSnapshot(),
    "snapshot.roll-back": ofSnapshot({ reason: "Bad update" }, { ...needed, acceptCrashRisk: notBooleans }),
    "snapshot.configure-export": ofDisk(
      {
        settings: {
          server: { host: "backup", port: 22, user: "root" },
          directory: "/srv/backup",
          keep: 7,
          everyMinutes: 60,
        },
        reason: "Backup",
      },
      {
        ...needed,
        "settings.server.host": ["", "-oProxyCommand=x", "a b"],
        "settings.server.port": notCounts(1, 65_535),
        "settings.server.user": ["", "-l", "a@b"],
        "settings.directory": ["", "/", "/etc", "/srv/../etc", "/srv/a b"],
        "settings.keep": notCounts(1, 48),
        "settings.everyMinutes": orNull(notCounts(5, 10_080)),
      },
    ),
    "remote-site.link": ofDisk(
      { standby: { clusterId, ...r }, everyMinutes: 15, confirmName: "Shop", reason: "Second site" },
      {
        ...needed,
        "standby.clusterId": [...notUuids, MISSING],
        "standby.resource": [...notIds, MISSING],
        everyMinutes: notCounts(5, 10_080),
        port: notWholeNumbers(1, 65_535),
        confirmName: [...notTexts, MISSING],
      },
    ),
    "remote-site.switch": ofDisk({ reason: "Flood" }, { ...needed, force: notBooleans }),
    "remote-site.rehearse": ofDisk(),
    "remote-site.unlink": ofDisk(),
    "remote-site.delete-kept-files": ofDisk(
      { folder: "kept-20260105T120000Z", reason: "Merged" },
      { ...needed, folder: ["", "..", "kept-/..", MISSING] },
    ),
  };
}
