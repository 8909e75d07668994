import type { Claim, FindClaims } from "@/compiler/applications/claim";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { TARGET_AGENT, TARGET_PORT } from "@/features/storage/iscsi-target/protocol";

/** Its LUN is a file on the group's disk, which is the data set. */
export const targetClaims: FindClaims = (definition) =>
  groupsOf(definition).flatMap(({ name: group, resources }) =>
    resources
      .filter(({ type }) => type === TARGET_AGENT)
      .map(
        ({ name, parameters }): Claim => ({
          kind: "iscsi-target",
          id: parameters.serial ?? name,
          groups: [group],
          product: "iSCSI",
          port: TARGET_PORT,
          essentials: {},
        }),
      ),
  );
