import { featureBadInAddress, featureGoodInAddress } from "@/features/testing";
import { nobody } from "@/protocol/testing/bad-fields";
import { hostileTexts, notUuidTexts, notWholeNumberTexts } from "@/protocol/testing/bad-values";

const names = [...hostileTexts, "1x"];
/** Past the year 9999, before 1970, no number at all. */
const notInstants = [...notWholeNumberTexts, "253402300800000"];

/** What must be refused in an endpoint's path and query, by the field's name: the same word means the same everywhere. */
export const badInAddress: Record<string, string[]> = {
  ...featureBadInAddress,
  "params.id": [...notUuidTexts, nobody],
  "params.session": [...hostileTexts, "nothing12"],
  "params.type": [...hostileTexts, "nothing"],
  "params.name": names,
  "params.revision": [...notWholeNumberTexts, "0", "2147483648", "77"],
  "params.section": [...hostileTexts, "nodes", "status"],
  "params.element": ["a\u0000b", "x".repeat(300), "Nowhere"],
  "query.clusterId": notUuidTexts,
  "query.node": [...hostileTexts, "a..b"],
  "query.resource": names,
  "query.resource.*": names,
  "query.before": [...notWholeNumberTexts, "2147483648", "9.e9", "; drop"],
  "query.limit": [...notWholeNumberTexts, "2147483648"],
  "query.kinds": [...hostileTexts, "nothing"],
  "query.kinds.*": [...hostileTexts, "nothing"],
  "query.textKinds": [...hostileTexts, "nothing"],
  "query.textKinds.*": [...hostileTexts, "nothing"],
  "query.text": ["x".repeat(201), "a\u0000b"],
  "query.from": notInstants,
  "query.to": notInstants,
  "query.at": notInstants,
  "query.format": [...hostileTexts, "xml"],
  "query.user": ["x".repeat(101), "a\u0000b"],
  "query.action": [...hostileTexts, "group"],
  "query.state": [...hostileTexts, "nothing"],
  "query.outcome": [...hostileTexts, "nothing"],
};

/** A word that is taken for each, where one must be given. */
export const goodInAddress: Record<string, string> = {
  ...featureGoodInAddress,
  "params.type": "ocf:pacemaker:Dummy",
  "params.name": "Web",
  "params.revision": "1",
  "params.session": "x".repeat(32),
  "params.section": "tags",
  "params.element": "Tagged",
  "query.at": "1",
  "query.from": "1",
  "query.to": "2",
  "query.format": "csv",
};
