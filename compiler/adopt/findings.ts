import { isOfCorosync2 } from "@/compiler/adopt/conf-faults";
import { isEncrypted } from "@/compiler/corosync-conf/encryption";
import { engineVotes } from "@/compiler/corosync-conf/engine-votes";
import { heartbeatNetworks } from "@/compiler/corosync-conf/links";
import { countRings, hasUnlistedNodes } from "@/compiler/corosync-conf/rings";
import { type ConfSection, isOnIn, readSections, sectionsNamed } from "@/compiler/corosync-conf/sections";
import { transportOf } from "@/compiler/corosync-conf/transport";
import { clusterOptionsOf, fenceDevicesOf, isFencingEnabled } from "@/compiler/editing/cluster-objects";
import { claimedTwice } from "@/compiler/safety/claimed-twice";
import type { Danger } from "@/compiler/safety/danger";
import { groupsWithoutOwner } from "@/compiler/safety/groups-without-owner";
import { unfenceableNodes } from "@/compiler/safety/unfenceable-nodes";
import { unusableAddresses } from "@/compiler/safety/unusable-addresses";
import type { AdoptionFinding } from "@/protocol/adoption";
import type { Location } from "@/protocol/cib-model/constraints";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";
import { type EngineVersions, isBefore, oldEngineOf } from "@/protocol/engine-versions";
import { type Params, type PhraseCode, phraseOf } from "@/protocol/phrase";

type KindIn<Code> = Code extends `found.${infer Kind}.remedy` ? Kind : never;
type Kind = KindIn<PhraseCode>;

/** In the order in which findings are listed. */
const severities: Record<Kind, AdoptionFinding["severity"]> = {
  "fencing-off": "critical",
  unfenceable: "critical",
  "expected-votes": "critical",
  "pair-without-quorum": "critical",
  "no-owner": "critical",
  "node-address": "critical",
  "used-twice": "warning",
  "left-over": "warning",
  "left-over-until": "warning",
  "fence-untested": "warning",
  "one-network": "warning",
  "one-network-udp": "warning",
  "one-ring": "warning",
  "old-engine": "warning",
  "not-encrypted": "notice",
};

export type Installed = readonly { packages: EngineVersions }[];

/**
 * Risks of a cluster that was just read from its files, each with a remedy; the worst first.
 * @param installed on its servers. Without it, the versions are concluded from the files.
 */
export function findingsOf(definition: Definition, installed?: Installed): AdoptionFinding[] {
  const corosyncConf = definition.foreignCorosyncConf ?? "";
  const conf = readSections(corosyncConf);
  const { expected, total: listed } = engineVotes(conf);
  const total = listed + (hasUnlistedNodes(conf) ? definition.nodes.length : 0);
  const hasRings =
    installed?.some(({ packages }) => isBefore(packages.corosync, "3.0.0")) ?? isOfCorosync2(corosyncConf);
  const engine = hasRings ? "Corosync 2" : oldPacemaker(definition, installed);
  const hasOneLink = !hasRings && definition.nodes.length > 1 && heartbeatNetworks(definition).length < 2;
  const isKnet = transportOf(definition) === "knet";
  const left = leftOver(definition);
  const cases: Record<Kind, Params[]> = {
    "fencing-off": when(!isFencingEnabled(definition)),
    unfenceable: paramsOf(unfenceableNodes(definition)),
    "expected-votes": expected !== null && expected !== total ? [{ said: expected, votes: total }] : [],
    "pair-without-quorum": when(total === 2 && needsBothNodes(definition, conf)),
    "no-owner": paramsOf(groupsWithoutOwner(definition)),
    // The size of the networks is not in the files, so only a clash with a node's address is certain.
    "node-address": paramsOf(unusableAddresses(definition, { subnets: [], isComplete: false })).filter(
      ({ node }) => node,
    ),
    "used-twice": paramsOf(claimedTwice(definition)),
    "left-over": left.filter(({ end }) => !end),
    "left-over-until": left.filter(({ end }) => end),
    "fence-untested": fenceDevicesOf(definition).map(({ name }) => ({ device: name })),
    "one-network": when(hasOneLink && isKnet),
    "one-network-udp": when(hasOneLink && !isKnet),
    "one-ring": when(hasRings && definition.nodes.length > 1 && countRings(conf) < 2),
    "old-engine": engine ? [{ engine }] : [],
    "not-encrypted": when(!isEncrypted(corosyncConf, hasRings ? 2 : 3)),
  };
  return (Object.keys(severities) as Kind[]).flatMap((kind) =>
    cases[kind].map((params) => ({
      severity: severities[kind],
      finding: phraseOf(`found.${kind}`, params),
      remedy: phraseOf(`found.${kind}.remedy`, params),
    })),
  );
}

function oldPacemaker(definition: Definition, installed: Installed | undefined): string | null {
  const ofDc = { corosync: null, pacemaker: clusterOptionsOf(definition)["dc-version"] ?? null };
  return (
    (installed ?? [{ packages: ofDc }]).map(({ packages }) => oldEngineOf(packages)).find(Boolean) ?? null
  );
}

const when = (isFound: boolean): Params[] => (isFound ? [{}] : []);
const paramsOf = (dangers: Danger[]): Params[] => dangers.map(({ phrase }) => phrase.params);

/** Debian's sample corosync.conf with a second node is such a cluster. */
function needsBothNodes(definition: Definition, conf: ConfSection): boolean {
  const [quorum] = sectionsNamed(conf, "quorum");
  return (
    definition.nodes.length === 2 &&
    !["two_node", "auto_tie_breaker"].some((key) => isOnIn(quorum, key)) &&
    clusterOptionsOf(definition)["no-quorum-policy"] !== "ignore"
  );
}

/** Constraints of `crm_resource --move` and `--ban`. */
const leftOver = ({ configuration }: Definition): Params[] =>
  (configuration.constraints ?? []).flatMap((each) =>
    each.element === "rsc_location" &&
    each.resource !== undefined &&
    /^cli-(prefer|ban|standby)-/.test(each.id)
      ? [{ resource: each.resource, constraint: each.id, end: endOf(each) }]
      : [],
  );

/** The date of `--lifetime`; "" without one. A CIB does not record when a constraint was made. */
const endOf = ({ rules }: Location): string =>
  rules
    .flatMap((rule) => (isNative(rule) ? [] : rule.conditions))
    .flatMap((condition) => (condition.element === "date_expression" ? (condition.end ?? []) : []))[0] ?? "";
