import { applicationNames } from "@/protocol/application-service";
import { withoutInstance } from "@/protocol/clone-instance";
import { groupBy } from "@/protocol/group-by";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { nodeRemedies } from "@/server/attention/node-remedies";
import { lackingNodes, obstacleCauses } from "@/server/attention/obstacle-causes";
import type { FindTrouble, Situation, Trouble } from "@/server/attention/situation";
import { isServiceDown } from "@/server/clusters/service-down";
import { isOptIn, standbysOf } from "@/server/clusters/standbys";

type Group = Situation["cluster"]["groups"][string];

/**
 * Groups that should be online and are down. A group that is down because the cluster has no quorum, or because a node must
 * be fenced first, is part of the item of that cluster or node. If all its resources are online, a feature has judged it and
 * has its own item.
 */
export const groupDown: FindTrouble = (situation) => {
  const { cluster, definition, now } = situation;
  if (cluster.quorum?.quorate === false) return [];
  const failures = groupBy(
    cluster.failures,
    ({ resource }) => cluster.resources[withoutInstance(resource)]?.group,
  );
  return Object.values(cluster.groups)
    .filter(({ state }) => state !== "unknown")
    .filter(({ resources }) => resources.some((name) => cluster.resources[name]?.state !== "online"))
    .filter((group) => isServiceDown(group, definition, now))
    .map((group) => ({
      kind: "group-down",
      level: "down",
      about: { kind: "group", name: group.name },
      since: group.since,
      ...whyDown(group, failures.get(group.name) ?? [], situation),
    }));
};

/** The cause: failed resources, else nodes that cannot run the group, else the reason in its state. */
function whyDown(
  group: Group,
  failures: Situation["cluster"]["failures"],
  situation: Situation,
): Pick<Trouble, "phrase" | "causes" | "remedies" | "lacks" | "isSymptom"> {
  const { cluster, definition } = situation;
  const { name, reason } = group;
  const bringOnline = { do: "bring-online", kind: "group", name } as const;
  if (failures.length > 0) {
    const broken = [...new Set(failures.map(({ resource }) => withoutInstance(resource)))];
    const nodes = [...new Set(failures.map(({ node }) => node))].sort();
    const params = { group: name, resources: broken.join(", "), nodes: nodes.join(", ") };
    return {
      phrase: phrase("attention.group-failed", params),
      causes: printed(failures),
      remedies: [{ do: "show-log", resource: broken[0] ?? null, node: null }, bringOnline],
    };
  }
  const { able, unable } = standbysOf({ ...group, nodes: [] }, cluster, definition);
  if (able.length === 0 && unable.length > 0 && !isOptIn(definition)) {
    const back = unable.flatMap(({ node, why }) => {
      const state = cluster.nodes[node];
      return state && why !== "not-allowed" ? nodeRemedies(state, situation) : [];
    });
    return {
      phrase: phrase("attention.group-waits", { group: name }),
      causes: obstacleCauses(unable),
      remedies: back.length > 0 ? back : [bringOnline],
      lacks: lackingNodes(unable),
    };
  }
  const starting = startingPart(name, situation);
  if (starting)
    return {
      phrase: phrase("attention.group-starting", { group: name, resource: starting }),
      causes: [],
      remedies: [],
      isSymptom: true,
    };
  return {
    phrase: phrase("attention.group-down", { group: name }),
    causes: reason ? [reason] : [],
    remedies: [bringOnline, { do: "show-why", name }],
    isSymptom: true,
  };
}

/** A resource of the group's application that is starting. One that takes too long has its own item, with buttons. */
function startingPart(group: string, { cluster }: Situation): string | undefined {
  const { applications, groups, resources } = cluster;
  const parts = applications[applicationNames(applications).get(group) ?? ""]?.groups ?? [];
  return parts
    .flatMap((part) => groups[part]?.resources ?? [])
    .find((name) => resources[name]?.state === "online-pending");
}

/** Texts for exit codes, where the resource agent gives no reason. */
const exitCodes = {
  "not installed": "attention.cause.not-installed",
  "not configured": "attention.cause.not-configured",
  "invalid parameter": "attention.cause.not-configured",
  "not running": "attention.cause.not-running",
  "insufficient privileges": "attention.cause.no-privileges",
  error: "attention.cause.error",
} as const;

/** The output of the resource agents. Nodes with the same output share a line. */
function printed(failures: Situation["cluster"]["failures"]): Phrase[] {
  return [...groupBy(failures, ({ reason, exitText }) => reason || exitText)].map(([text, alike]) => {
    const on = [...new Set(alike.map(({ node }) => node))].sort();
    const code = exitCodes[text as keyof typeof exitCodes] ?? "attention.cause.failure";
    return phrase(code, { node: on.join(", "), text });
  });
}
