import { compile } from "@/compiler/compile";
import type { TaskInput } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";

export const FOLLOW_SECONDS = 600;

/** What a node must know to bring its applications in line with the definition. */
export const followInput = (definition: Definition, node: string): TaskInput<"cluster.follow"> => ({
  node,
  nodes: nodeAddressesOf(definition),
  configuration: compile(definition, "masked").configuration,
});

/** Each node with its address in each network. */
export const nodeAddressesOf = ({ nodes, networks }: Definition): TaskInput<"cluster.follow">["nodes"] =>
  nodes.map(({ name }) => ({
    name,
    addresses: Object.fromEntries(
      networks.flatMap((network) =>
        network.interfaces.filter(({ node }) => node === name).map(({ address }) => [network.name, address]),
      ),
    ),
  }));
