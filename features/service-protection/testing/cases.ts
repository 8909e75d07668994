import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import { badCluster, badRequiredReason, nobody, unknownName } from "@/protocol/testing/bad-fields";
import {
  MISSING,
  notAddresses,
  notBooleans,
  notIds,
  notLists,
  notNames,
  notNodes,
  notNull,
  notUuids,
  notWholeNumbers,
} from "@/protocol/testing/bad-values";

const journey = "features/service-protection/protection.e2e.ts";

const onNode = { ...badCluster, node: [...notNodes, MISSING, unknownName] };
const lastCopySeconds = notWholeNumbers(1, 86_400);

const wishes = {
  services: ["shop.service"],
  folders: ["/srv/商店"],
  address: null,
  name: "Shop",
  sizeMib: 1024,
  store: "disk" as const,
  sshPort: 22,
  lastCopySeconds: 10,
};
const badWishes = {
  services: [...notLists, MISSING, []],
  "services.*": ["", 1],
  folders: [...notLists, MISSING],
  "folders.*": [
    "",
    "/",
    "data",
    "/srv/../etc",
    "/etc/shop",
    "/var",
    "/var/lib/pacemaker",
    "/srv/a:b",
    "/srv/a\nb",
  ],
  address: [...notNull(notAddresses), MISSING],
  name: notNames,
  store: ["", "best", 1, null],
  sshPort: notWholeNumbers(1, 65_535),
  sizeMib: notWholeNumbers(128, 16_000_000),
  encrypt: notBooleans,
  lastCopySeconds,
};

export const protectionCases = {
  requests: (clusterId, [serverId, standbyServerId]) => ({
    "service.protect": {
      good: { ...wishes, clusterId, node: "alpha", disk: "Files" },
      bad: {
        ...onNode,
        ...badWishes,
        store: [...badWishes.store, "folder"],
        disk: [...notNull(notIds), MISSING],
      },
    },
    "service.protect-on-new-pair": {
      good: { ...wishes, serverId, standbyServerId },
      bad: {
        ...badWishes,
        serverId: [...notUuids, MISSING, nobody],
        standbyServerId: [...notUuids, MISSING, nobody, serverId],
        witnessServerId: [...notUuids, nobody, serverId],
      },
    },
    "service.stop-protecting": {
      good: { clusterId, group: "Web", node: "alpha", lastCopySeconds: 10 },
      bad: { ...onNode, group: [...notIds, MISSING, unknownName], lastCopySeconds },
    },
    "service.release-original": {
      good: { clusterId, node: "alpha", protectionId: nobody, reason: "Proven" },
      bad: { ...onNode, ...badRequiredReason, protectionId: [...notUuids, MISSING] },
    },
  }),
  dialogsElsewhere: {
    "protect-service": `${journey} › the wizard refuses a system folder and a taken address`,
    "stop-protecting": `${journey} › Stop Protecting leaves the shop running as before`,
    "release-original": `${journey} › the original data stays until it is released`,
  },
  secondMonth: {
    "service.protect-on-new-pair": excuses.notYet,
    "service.protect": excuses.notYet,
    "service.stop-protecting": excuses.notYet,
    "service.release-original": excuses.notYet,
  },
  excusedEndpoints: { "they return what only real nodes can tell": ["planProtection", "planProtectedPair"] },
} satisfies FeatureCases;
