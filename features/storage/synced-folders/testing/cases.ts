import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import {
  aboutResource,
  badCluster,
  badNode,
  badReason,
  badRequiredReason,
  unknownName,
} from "@/protocol/testing/bad-fields";
import {
  MISSING,
  notBooleans,
  notChoices,
  notIds,
  notLists,
  notTexts,
  notWholeNumbers,
} from "@/protocol/testing/bad-values";

const notPaths = [...notTexts, "", "/", "www", "/srv/../etc", "/srv//www", "/a\nb"];

export const folderCases = {
  requests: (clusterId) => ({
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
        ...badCluster,
        ...badReason,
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
    "folder.remove": aboutResource(
      clusterId,
      { abandonData: false },
      { ...badReason, abandonData: notBooleans },
    ),
    "folder.choose-copy": {
      good: { clusterId, resource: "Server", node: "alpha", reason: "Lost for good" },
      bad: { ...badCluster, ...badNode, ...badRequiredReason, resource: [...notIds, MISSING, unknownName] },
    },
    "folder.answer": aboutResource(
      clusterId,
      { question: clusterId, answer: "apply", reason: "Intended" },
      { ...badRequiredReason, question: [...notTexts, MISSING, "../a"], answer: [...notChoices, MISSING] },
    ),
    "folder.accept-file-systems": aboutResource(
      clusterId,
      { node: "alpha", digest: "0123abcd" },
      { ...badNode, digest: [...notTexts, MISSING, ""] },
    ),
    "folder.restore-versions": aboutResource(
      clusterId,
      { node: "alpha", keys: ["kept/a"] },
      { ...badNode, keys: [...notLists, MISSING, []], "keys.*": ["/etc", "kept/../key"] },
    ),
    "folder.discard-versions": aboutResource(
      clusterId,
      { node: "alpha", keys: ["kept/a"], withOlder: false, reason: "Reviewed" },
      {
        ...badNode,
        ...badRequiredReason,
        withOlder: notBooleans,
        keys: [...notLists, MISSING, []],
        "keys.*": ["/etc", "kept/../key"],
      },
    ),
    "folder.watch": {
      good: { clusterId, group: "Web", paths: ["/etc/nginx"] },
      bad: { ...badCluster, group: [...notIds, MISSING], paths: [...notLists, MISSING], "paths.*": notPaths },
    },
  }),
  dialogsElsewhere: {
    "synchronise-folder": "features/storage/synced-folders/synced-folders.e2e.ts › 10,000 files are copied",
    "choose-folder-copy":
      "features/storage/synced-folders/follow-nodes.lab.test.ts › starts on the stale copy",
    "review-folder": "features/storage/synced-folders/synced-folders.e2e.ts › a large deletion waits",
    "watch-files": "features/storage/synced-folders/synced-folders.e2e.ts › a watched file that differs",
  },
  secondMonth: {
    "folder.synchronise": "set-up",
    "folder.choose-copy": "advice",
    "folder.watch": excuses.noData,
    "folder.remove": excuses.likeGoBack,
    "folder.answer": excuses.notYet,
    "folder.accept-file-systems": excuses.notYet,
    "folder.restore-versions": excuses.notYet,
    "folder.discard-versions": excuses.notYet,
  },
  excusedEndpoints: { "they return what only real nodes can tell": ["listFolderVersions", "compareFolder"] },
} satisfies FeatureCases;
