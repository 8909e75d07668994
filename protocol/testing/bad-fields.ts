/** Parts of requests that the platform's and the features' tables of bad values share. They fit `triedDefinition`. */

import {
  type Bad,
  MISSING,
  notBooleans,
  notIds,
  notLists,
  notNames,
  notNodes,
  notParameterNames,
  notRecords,
  notTexts,
  notTypes,
  notUuids,
  notWholeNumbers,
  Refusal,
} from "@/protocol/testing/bad-values";

/** A request or an edit that is accepted, and for each of its fields the values that must be refused. */
export interface TriedRequest {
  good: Record<string, unknown>;
  bad: Bad;
}

/** A valid name that nothing has. */
export const unknownName = "Nowhere";
/** A valid id that nothing has. */
export const nobody = "00000000-0000-4000-8000-000000000009";
export const takenNames = ["Web", "Server", "near", "Power", "Later", "Cluster-Address"];

/** For fields that accept the name of a node which the cluster does not have. */
export const notAnyNode = notNodes.filter((node) => node !== "nowhere");
export const notGroups = [...notIds, MISSING, unknownName, "Server", "Power", "near"];
export const notRevisions = [...notWholeNumbers(1, 2_147_483_647), MISSING, null];
export const notCounts = (min: number, max: number) => [...notWholeNumbers(min, max), MISSING];

export const badCluster: Bad = { clusterId: [...notUuids, MISSING, nobody] };
export const badNode: Bad = { node: [...notNodes, MISSING] };
export const badReason: Bad = { reason: [...notTexts, "x".repeat(501)] };
/** Dangerous operations require a reason. */
export const badRequiredReason: Bad = { reason: [...notTexts, "x".repeat(501), MISSING, "", "  "] };

/** A request about one resource, with further fields. */
export const aboutResource = (clusterId: string, good: object = {}, bad: Bad = {}): TriedRequest => ({
  good: { clusterId, resource: "Server", ...good },
  bad: { ...badCluster, resource: [...notIds, MISSING], ...bad },
});

const seconds = notWholeNumbers(1, 86_400);
/** For fields that accept null: JSON sends NaN and Infinity as null. */
export const orNull = (values: readonly unknown[]) =>
  values.filter((each) => typeof each !== "number" || Number.isFinite(each));
export const under = (place: string, bad: Bad): Bad =>
  Object.fromEntries(
    Object.entries(bad).map(([field, values]) => [
      `${place}.${field}`,
      values.map((value) => (value instanceof Refusal ? value.under(place.replace(".*", ".0")) : value)),
    ]),
  );

export const triedResource = (name: string, dependsOn: string[] = []) => ({
  name,
  description: "",
  type: "ocf:pacemaker:Dummy",
  parameters: { state: "/run/x" },
  dependsOn,
  online: true,
  monitorSeconds: 10,
  pendingTimeoutSeconds: 60,
});
export const resourceFields: Bad = {
  name: [...notNames, MISSING, "understudy-alert"],
  description: notTexts,
  type: [...notTypes, MISSING],
  parameters: notRecords,
  "parameters.{key}": notParameterNames,
  "parameters.*": [...notTexts, "网站 <b>"],
  dependsOn: notLists,
  "dependsOn.*": [...notNames, unknownName],
  online: notBooleans,
  monitorSeconds: seconds,
  pendingTimeoutSeconds: orNull(seconds),
  startTimeoutSeconds: seconds,
  stopTimeoutSeconds: seconds,
  liveMigration: notBooleans,
  fastDetection: notBooleans,
};
export const newResources: Bad = {
  resources: [...notLists, MISSING, []],
  ...under("resources.*", resourceFields),
};
export const secretFields: Bad = {
  secrets: [...notRecords, MISSING],
  "secrets.{key}": notIds.filter((each) => typeof each === "string" && each !== "__proto__"),
  "secrets.*": notRecords,
  "secrets.*.{key}": notParameterNames,
  "secrets.*.*": notTexts,
};
