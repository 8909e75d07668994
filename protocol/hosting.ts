import type { ResourceDefinition } from "@/protocol/resource-definition";

/** A resource or a fence device, complete or still in a form. */
export type Typed = Pick<ResourceDefinition, "type" | "parameters">;

/** What depends on where a cluster's servers run. `hostingOf` gives it for a cluster. */
export interface Hosting {
  /** The range of the groups' addresses; null: the nodes' subnets. */
  range: string | null;
  /** What a new address resource becomes. */
  asAddress<Resource extends Typed & Partial<ResourceDefinition>>(resource: Resource): Resource;
  /** How long an address may take to start, seconds. */
  addressSeconds: number;
  /** How long fencing may take, seconds. */
  fenceSeconds: number;
  /** One node's head start when two nodes fence each other, seconds. */
  headStartSeconds: number;
}
