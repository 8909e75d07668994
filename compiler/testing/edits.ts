import { applyEdit } from "@/compiler/editing/apply-edit";
import { withSections } from "@/compiler/testing/definitions";
import { resourceSchema } from "@/protocol/cib-model/resources";
import type { Definition } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";
import { problemOf } from "@/protocol/testing/problem-of";

type EditOf<Type> = Extract<Edit, { type: Type }>;

/** Adds the fence device Switch, or changes the one that `changes.device` names. */
export const deviceEdit = (changes: Partial<EditOf<"set-fence-device">>): EditOf<"set-fence-device"> => ({
  type: "set-fence-device",
  device: null,
  name: changes.device ?? "Switch",
  fenceType: "fence_ipmilan",
  parameters: {},
  secretParameters: [],
  plugs: {},
  delay: null,
  ...changes,
});

/** Adds an element as XML, or replaces the one with this id. */
export const withElement = (
  definition: Definition,
  section: EditOf<"set-element">["section"],
  xml: string,
  id: string | null = null,
) => applyEdit(definition, { type: "set-element", section, id, xml });

/** The fields at which an edit is refused, or the problem's code if it names none; null: the edit is accepted. */
export function refusalOfEdit(definition: Definition, edit: Edit) {
  const problem = problemOf(() => applyEdit(definition, edit));
  return problem && (problem.detail.fields ?? problem.code);
}

/** The fence device Power inside a clone, as other tools configure it. */
export const withClonedPower = (definition: Definition) =>
  withSections(definition, {
    resources: definition.configuration.resources?.map((resource) =>
      resource.element === "primitive" && resource.id === "Power"
        ? resourceSchema.parse({ element: "clone", id: "Power-clone", member: resource })
        : resource,
    ),
  });
