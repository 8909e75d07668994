import {
  BINDINGS_SINCE_PROTOCOL,
  type Binding,
  type Found,
  type NodeNeeds,
  TEMPLATES_SINCE_PROTOCOL,
} from "@/features/application-templates/protocol";
import {
  bindingFaults,
  faultsOf,
  fileWarnings,
  withTakenPortsRefused,
} from "@/features/application-templates/server/node-faults";
import { phrase } from "@/protocol/phrase";
import { type Phrase, toProblem } from "@/protocol/problem";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";

type Parts = Pick<FeatureParts, "clusters" | "hub">;
interface Asked {
  node: string;
  /** null: the node did not tell, for the reason below. */
  found: (Found & { bindings: Binding[] }) | null;
  isTooOld: boolean;
  unchecked: Phrase | null;
}

export const applicationHandlers = (parts: Parts): Pick<Handlers, "checkApplication"> => ({
  async checkApplication({ params, body: needs }) {
    const { nodes } = parts.clusters.require(params.id).definition;
    const all = await Promise.all(nodes.map((node) => askNode(parts, node, needs)));
    const first = all.find(({ found }) => found !== null);
    const checked = all.map(({ node, found, isTooOld, unchecked }) => {
      if (!found)
        return {
          ...{ node, unchecked, warnings: [] },
          faults: isTooOld ? [phrase("application.agent-too-old", { node })] : [],
        };
      const { faults, warnings } = faultsOf(needs, found, node);
      const differing = first?.found ? fileWarnings({ node, found }, { ...first, found: first.found }) : [];
      return {
        node,
        unchecked,
        faults: [...faults, ...bindingFaults(needs, found.bindings, node)],
        warnings: [...warnings, ...differing],
      };
    });
    return { nodes: withTakenPortsRefused(checked) };
  },
});

async function askNode(
  { hub }: Parts,
  { name: node, serverId }: { name: string; serverId: string },
  needs: NodeNeeds,
): Promise<Asked> {
  const greeting = hub.greetingOf(serverId);
  if (greeting && greeting.protocol < (needs.bindings ? BINDINGS_SINCE_PROTOCOL : TEMPLATES_SINCE_PROTOCOL))
    return { node, found: null, isTooOld: true, unchecked: null };
  const input = {
    units: [...needs.started, ...needs.running].map(({ unit }) => unit),
    ports: [...needs.freePorts, ...needs.servedPorts],
    paths: [...needs.programs.map(({ path }) => path), ...needs.paths],
    files: needs.sameFiles,
  };
  try {
    const found = await hub.runTask(serverId, "application.check-node", input, { deadlineSeconds: 20 });
    const { bindings } = needs.bindings
      ? await hub.runTask(serverId, "application.read-bindings", {}, { deadlineSeconds: 20 })
      : { bindings: [] };
    return { node, found: { ...found, bindings }, isTooOld: false, unchecked: null };
  } catch (thrown) {
    const { code, params, message } = toProblem(thrown);
    return { node, found: null, isTooOld: false, unchecked: { code, params, fallback: message } };
  }
}
