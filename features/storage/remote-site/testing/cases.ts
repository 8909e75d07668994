import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import { aboutResource, badRequiredReason, notCounts } from "@/protocol/testing/bad-fields";
import {
  MISSING,
  notBooleans,
  notIds,
  notTexts,
  notUuids,
  notWholeNumbers,
} from "@/protocol/testing/bad-values";

export const remoteSiteCases = {
  requests: (clusterId) => ({
    "remote-site.link": aboutResource(
      clusterId,
      {
        standby: { clusterId, resource: "Server" },
        everyMinutes: 15,
        confirmName: "Shop",
        reason: "Second site",
      },
      {
        ...badRequiredReason,
        "standby.clusterId": [...notUuids, MISSING],
        "standby.resource": [...notIds, MISSING],
        everyMinutes: notCounts(5, 10_080),
        port: notWholeNumbers(1, 65_535),
        confirmName: [...notTexts, MISSING],
      },
    ),
    "remote-site.switch": aboutResource(
      clusterId,
      { reason: "Flood" },
      { ...badRequiredReason, force: notBooleans },
    ),
    "remote-site.rehearse": aboutResource(clusterId),
    "remote-site.unlink": aboutResource(clusterId),
    "remote-site.delete-kept-files": aboutResource(
      clusterId,
      { folder: "kept-20260105T120000Z", reason: "Merged" },
      { ...badRequiredReason, folder: ["", "..", "kept-/..", MISSING] },
    ),
  }),
  dialogsElsewhere: {
    "choose-site": "features/storage/remote-site/remote-site.uml.test.ts › a lost site is taken over",
    "new-remote-site": "features/storage/remote-site/remote-site.uml.test.ts › sites are linked",
  },
  secondMonth: {
    "remote-site.link": "set-up",
    "remote-site.switch": "switch-sites",
    "remote-site.rehearse": "rehearse",
    "remote-site.unlink": "unlink",
    "remote-site.delete-kept-files": excuses.ownTests,
  },
  excusedEndpoints: { "they return what only real nodes can tell": ["readNewestSiteFiles"] },
} satisfies FeatureCases;
