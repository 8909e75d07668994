import { optionsAgainstWitness } from "@/compiler/corosync-conf/start-options";
import { withGroup, withMember } from "@/compiler/editing/edit-groups";
import { dangersOfChange, requireSafe } from "@/compiler/safety/check-safety";
import { conflictsOfChange } from "@/compiler/safety/conflicts";
import { fencingStays, settingsStay } from "@/compiler/safety/go-back";
import { compilerFeatures } from "@/features/compiler";
import type { Definition, ResourceDefinition } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";
import { partsOf } from "@/protocol/feature-list";
import type { RequestOf } from "@/protocol/operation";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { Surroundings } from "@/protocol/surroundings";

/** Refuses edits that would harm services, and names the field. @throws ProblemError `safety.*` */
export const refuseUnsafeEdits = (
  before: Definition,
  after: Definition,
  edits: readonly Edit[],
  around: Surroundings,
): void =>
  requireSafe(before, after, around, ({ object, field }) => {
    const index = edits.findIndex(
      (edit) =>
        (edit.type === "set-parameters" && edit.resource === object && field in edit.parameters) ||
        (edit.type === "set-possible-owners" && field === "owners") ||
        (edit.type === "set-fence-device" && field === "plugs"),
    );
    if (index < 0) return null;
    return `edits.${index}.${edits[index]?.type === "set-parameters" ? "parameters." : ""}${field}`;
  });

/** @throws ProblemError `safety.*` */
export const refuseUnsafeGroup = (
  definition: Definition,
  { group }: RequestOf<"group.create">,
  around: Surroundings,
): void =>
  requireSafe(definition, withGroup(definition, group), around, ({ object, field }) => {
    const index = group.resources.findIndex(({ name }) => name === object);
    const resource = group.resources[index];
    return resource ? `group.resources.${index}.${placeOf(resource, field)}` : null;
  });

/** @throws ProblemError `safety.*` */
export const refuseUnsafeResource = (
  definition: Definition,
  { group, resource }: RequestOf<"resource.create">,
  around: Surroundings,
): void =>
  requireSafe(definition, withMember(definition, group, resource), around, ({ object, field }) =>
    object === resource.name ? `resource.${placeOf(resource, field)}` : null,
  );

/** A parameter that the request leaves at its default has no field, so the problem is shown at the type. */
const placeOf = ({ parameters }: ResourceDefinition, field: string) =>
  field in parameters ? `parameters.${field}` : "type";

/** Warnings of a preview: losses, new contradictions, remaining dangers, and settings that an earlier revision does not restore. */
export function warningsOf(
  before: Definition,
  after: Definition,
  earlier: Definition | null,
  around: Surroundings,
): Phrase[] {
  const stays = earlier ? [fencingStays(before, earlier), settingsStay(before, earlier)] : [];
  const options = optionsAgainstWitness(before, after).join(", ");
  return [
    ...partsOf(compilerFeatures, "findLosses").flatMap((find) => find(before, after)),
    ...stays.filter((each) => each !== null),
    ...(options ? [phrase("witness.needs-restart", { options })] : []),
    ...conflictsOfChange(before, after),
    ...dangersOfChange(before, after, around).standing.map((danger) => danger.phrase),
  ];
}
