import { compile } from "@/compiler/compile";
import type { AddedNode } from "@/compiler/editing/edit-nodes";
import plan from "@/compiler/golden/two-nodes.json";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import {
  type DecidedConfiguration,
  type Definition,
  type NetworkDefinition,
  networkDefinitionSchema,
} from "@/protocol/definition";

export const goldenPlan = clusterPlanSchema.parse(plan);
export const goldenDefinition = definitionOfPlan(goldenPlan);

export const serverIdOf = (nodeId: number) => `6f6f4a62-6a0c-4f0f-8b35-4f9a4b1f000${nodeId}`;
export const exampleWitness = { serverId: serverIdOf(9), address: "203.0.113.7" };

export const confOf = (definition: Definition) => compile(definition, "masked").corosyncConf;
/** The CIB without white space between its elements. */
export const denseCibOf = (definition: Definition) =>
  compile(definition, "masked").configuration.replace(/>\s+</g, "><");

export const addedNode = (name: string, more: Partial<AddedNode> = {}, nodeId = 3): AddedNode => ({
  node: { name, nodeId, serverId: crypto.randomUUID(), description: "", paused: null },
  interfaces: {},
  plugs: {},
  ...more,
});

/** A network on which alpha has the address `prefix`.11, and bravo .12. */
export const pairNetwork = (name: string, prefix: string, more: Partial<NetworkDefinition>) =>
  networkDefinitionSchema.parse({
    name,
    role: "mixed",
    subnet: `${prefix}.0/24`,
    interfaces: ["alpha", "bravo"].map((node, i) => ({
      node,
      adapter: "eth0",
      address: `${prefix}.${11 + i}`,
    })),
    ...more,
  });

export const withSections = (
  definition: Definition,
  sections: Partial<DecidedConfiguration>,
): Definition => ({
  ...definition,
  configuration: { ...definition.configuration, ...sections },
});
