import { valuesOf } from "@/compiler/editing/name-values";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Resource } from "@/protocol/cib-model/resources";

/** DRBD's resources in a CIB, each with the resource at the top that contains it. For agents, which have no definition. */
export const drbdClonesIn = ({
  resources = [],
}: {
  resources?: readonly Resource[];
}): { drbd: string; clone: string; primitive: string }[] =>
  resources.flatMap((top) => (isNative(top) ? [] : drbdsIn(top).map((each) => ({ ...each, clone: top.id }))));

function drbdsIn(resource: Resource | undefined): { drbd: string; primitive: string }[] {
  if (resource?.element === "clone") return drbdsIn(resource.member);
  if (resource?.element === "group") return resource.members.flatMap(drbdsIn);
  if (resource?.element !== "primitive") return [];
  const { drbd_resource: drbd } = valuesOf(resource.instanceAttributes);
  return drbd ? [{ drbd, primitive: resource.id }] : [];
}
