import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import {
  aboutResource,
  badRequiredReason,
  notAnyNode,
  notCounts,
  orNull,
} from "@/protocol/testing/bad-fields";
import { type Bad, MISSING, notBooleans, notTexts } from "@/protocol/testing/bad-values";

const aboutSnapshot = (clusterId: string, good: object = {}, bad: Bad = {}) =>
  aboutResource(
    clusterId,
    { node: "alpha", snapshot: "data-1", ...good },
    { node: [...notAnyNode, MISSING], snapshot: [...notTexts, MISSING, "", "..", "--all", "a/b"], ...bad },
  );

export const snapshotCases = {
  requests: (clusterId) => ({
    "snapshot.take": aboutResource(clusterId),
    "snapshot.export": aboutResource(clusterId),
    "snapshot.configure": aboutResource(
      clusterId,
      { settings: { hourly: 0, daily: 3, weekly: 1, sizeMib: 64, hook: null } },
      {
        "settings.hourly": notCounts(0, 48),
        "settings.daily": notCounts(0, 48),
        "settings.weekly": notCounts(0, 48),
        "settings.sizeMib": orNull(notCounts(4, 2 ** 24)),
        "settings.hook": ["", "quiesce", "--all"],
      },
    ),
    "snapshot.mount": aboutSnapshot(clusterId, { mounted: true }, { mounted: [...notBooleans, MISSING] }),
    "snapshot.delete": aboutSnapshot(clusterId),
    "snapshot.enlarge": aboutSnapshot(clusterId),
    "snapshot.roll-back": aboutSnapshot(
      clusterId,
      { reason: "Bad update" },
      { ...badRequiredReason, acceptCrashRisk: notBooleans },
    ),
    "snapshot.configure-export": aboutResource(
      clusterId,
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
        ...badRequiredReason,
        "settings.server.host": ["", "-oProxyCommand=x", "a b"],
        "settings.server.port": notCounts(1, 65_535),
        "settings.server.user": ["", "-l", "a@b"],
        "settings.directory": ["", "/", "/etc", "/srv/../etc", "/srv/a b"],
        "settings.keep": notCounts(1, 48),
        "settings.everyMinutes": orNull(notCounts(5, 10_080)),
      },
    ),
  }),
  dialogsElsewhere: {
    "finish-rollback": "features/storage/snapshots/rollback.uml.test.ts › a rollback gives way",
    "enlarge-snapshot": "features/storage/snapshots/rollback.uml.test.ts › a snapshot that is too small",
  },
  badInAddress: {
    "query.snapshot": ["", "..", "--all", "a/b"],
    "query.path": ["letter", "/..", "/a/../b", "/%2E%2E", "/a%2Fb", "/a%00", "//a", "/a b"],
  },
  goodInAddress: {
    "query.resource": "Data-Files",
    "query.node": "alpha",
    "query.snapshot": "data-1",
    "query.path": "/letter",
  },
  excusedEndpoints: { "they return users' files as they are": ["listSnapshotFiles", "downloadSnapshotFile"] },
  secondMonth: {
    "snapshot.delete": "advice",
    "snapshot.take": excuses.ownTests,
    "snapshot.export": excuses.ownTests,
    "snapshot.configure": excuses.ownTests,
    "snapshot.mount": excuses.ownTests,
    "snapshot.enlarge": excuses.ownTests,
    "snapshot.roll-back": excuses.ownTests,
    "snapshot.configure-export": excuses.ownTests,
  },
} satisfies FeatureCases;
