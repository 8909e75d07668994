import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import { aboutResource, notCounts } from "@/protocol/testing/bad-fields";
import { MISSING, notAddresses, notLists, notTexts } from "@/protocol/testing/bad-values";

const iqn = "iqn.2026-01.com.example:array";
const notIscsiNames = [...notTexts, "", "array", "iqn.a/../b"];

const access = {
  good: { initiators: [iqn], secrets: { chap: { user: "cluster", password: "s3cret" } } },
  bad: {
    initiators: [...notLists, MISSING, []],
    "initiators.*": notIscsiNames,
    "secrets.chap.user": [MISSING, "", "a b"],
    "secrets.chap.password": [MISSING, "", "a\nb"],
  },
};

export const targetCases = {
  requests: (clusterId) => ({
    "iscsi-target.create": aboutResource(
      clusterId,
      { target: iqn, address: "192.0.2.9", sizeMib: 64, ...access.good },
      {
        target: [...notIscsiNames, MISSING, `${iqn}A`],
        address: [...notAddresses, MISSING],
        sizeMib: notCounts(8, 2 ** 24),
        ...access.bad,
      },
    ),
    "iscsi-target.set-access": aboutResource(clusterId, access.good, access.bad),
  }),
  dialogsElsewhere: {
    "new-iscsi-target":
      "features/storage/iscsi-target/iscsi-target.uml.test.ts › a target lets in its initiator",
  },
  secondMonth: {
    "iscsi-target.create": excuses.ownTests,
    "iscsi-target.set-access": excuses.ownTests,
  },
} satisfies FeatureCases;
