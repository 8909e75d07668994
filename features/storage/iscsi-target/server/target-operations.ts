import { groupsOf } from "@/compiler/editing/cluster-objects";
import { withMember } from "@/compiler/editing/edit-groups";
import { changePrimitive } from "@/compiler/editing/find-resource";
import { withValue } from "@/compiler/editing/name-values";
import { requireSafe } from "@/compiler/safety/check-safety";
import { withoutSecrets } from "@/compiler/secret-values";
import { type targetOperations as entries, TARGET_AGENT } from "@/features/storage/iscsi-target/protocol";
import { addressResource } from "@/protocol/address-resource";
import type { Definition, Secrets } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import type { TypeOf } from "@/protocol/operation-entry";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import type { FeatureOperationParts } from "@/server/feature-parts";
import type { OperationKinds } from "@/server/operations/engine/operation-kind";
import { Rollback } from "@/server/operations/engine/rollback";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { findMountedDisk } from "@/server/operations/steps/find-disk";
import { requireFreeNames } from "@/server/operations/steps/member-steps";
import { requireAllNodes } from "@/server/operations/steps/on-all-nodes";
import { waitOnline } from "@/server/operations/steps/wait-resources";

type Request = RequestOf<"iscsi-target.create">;

const targetsOf = (definition: Definition) =>
  groupsOf(definition).flatMap(({ resources }) => resources.filter(({ type }) => type === TARGET_AGENT));
const namesIn = (group: string): [string, string] => [`${group}-Target`, `${group}-Portal`];

export const targetOperations = ({
  hub,
}: Pick<FeatureOperationParts, "hub">): Pick<OperationKinds, TypeOf<typeof entries>> => ({
  "iscsi-target.create": {
    subject: ({ target }) => target,
    async execute(run, request, parts) {
      const { clusterId, resource, target, address, sizeMib } = request;
      const {
        definition,
        disk: { group, mountPoint },
        owner,
      } = await findMountedDisk(run, parts, request);
      requireFreeNames(definition, namesIn(group));
      if (targetsOf(definition).some(({ parameters }) => parameters.target === target))
        throw problemError({ code: "target.name-used", params: { target } });
      requireSafe(
        definition,
        withTarget(definition, request, group, { file: mountPoint }),
        parts.around(definition),
      );
      for (const node of requireAllNodes(hub, definition))
        await run.step(phrase("step.check-target", { node: node.name }), { node: node.name }, () =>
          run.task(node, "iscsi-target.check", { address }, 90),
        );
      const lun = await run.step(phrase("step.make-lun"), { node: owner.name }, () =>
        run.task(owner, "iscsi-target.make-lun", { resource, target, sizeMib }, 600),
      );
      const rollback = new Rollback();
      if (lun.isNew) rollback.add(() => run.task(owner, "iscsi-target.remove-lun", { resource, target }));
      const { stored, on } = await changeDefinition(
        run,
        parts,
        clusterId,
        revisionReason("revised.target-created", { target }),
        (before) => withTarget(before, request, group, lun),
        secretsOf(namesIn(group)[0], request),
      ).catch(async (thrown) => {
        throw await rollback.after(thrown);
      });
      await waitOnline(run, on, namesIn(group), { name: group, stored, stateOf: parts.stateOf });
    },
  },
  "iscsi-target.set-access": {
    async execute(run, request, parts) {
      const { clusterId, resource } = request;
      const { definition } = await parts.definitions.load(clusterId);
      if (!targetsOf(definition).some(({ name }) => name === resource))
        throw problemError({ code: "target.unknown", params: { resource } });
      await changeDefinition(
        run,
        parts,
        clusterId,
        revisionReason("revised.target-access", { resource }),
        (before) => withAccess(before, resource, request),
        secretsOf(resource, request),
      );
    },
  },
});

type Access = Pick<Request, "initiators" | "secrets">;

const secretsOf = (target: string, { secrets: { chap } }: Access): Secrets =>
  chap ? { [target]: { chap_password: chap.password } } : {};

/** The definition only names the CHAP secret. Its value is stored encrypted, like the password of a fence device. */
function withAccess(
  definition: Definition,
  target: string,
  { initiators, secrets: { chap } }: Access,
): Definition {
  const values = {
    // The kernel compares the names in lower case.
    initiators: [...new Set(initiators.map((name) => name.toLowerCase()))].join(" "),
    ...(chap && { chap_user: chap.user, chap_password: chap.password }),
  };
  const changed = changePrimitive(definition, target, (primitive) => ({
    ...primitive,
    instanceAttributes: Object.entries(values).reduce(
      (sets, [name, value]) => withValue(sets, `${target}.attributes`, name, value),
      primitive.instanceAttributes,
    ),
  }));
  if (!chap) return changed;
  return withoutSecrets({
    ...changed,
    secretParameters: { ...changed.secretParameters, [target]: ["chap_password"] },
  }).definition;
}

function withTarget(
  definition: Definition,
  request: Request,
  group: string,
  { file, serial = request.id }: { file: string; serial?: string | undefined },
): Definition {
  const { target, address } = request;
  const [name, portal] = namesIn(group);
  const common = {
    description: "",
    dependsOn: [],
    online: true,
    monitorSeconds: 10,
    pendingTimeoutSeconds: 60,
  };
  const parameters = { target, file, serial, address };
  const serving = withMember(definition, group, { ...common, name, type: TARGET_AGENT, parameters });
  return withMember(withAccess(serving, name, request), group, {
    ...common,
    ...addressResource(portal, address),
    dependsOn: [name],
  });
}
