import {
  type ConfSection,
  isOnIn,
  nodeSections,
  sectionsNamed,
  valueIn,
} from "@/compiler/corosync-conf/sections";

/** How Corosync counts votes with a corosync.conf. */
export interface EngineVotes {
  /** Of all nodes and the quorum device. */
  total: number;
  device: number;
  /** `expected_votes`, which overrides the total; null: not in the file. */
  expected: number | null;
  /** Why Corosync does not start with the file, in its own words. `corosync -t` does not find these. */
  refusal: string | null;
}

/** By the rules of Corosync 3.1.7 (votequorum_readconfig in exec/votequorum.c). */
export function engineVotes(conf: ConfSection): EngineVotes {
  const [quorum] = sectionsNamed(conf, "quorum");
  const isOn = (key: string) => isOnIn(quorum, key);
  const nodes = nodeSections(conf);
  const nodeVotes = nodes.reduce((sum, node) => sum + votesOfNode(node), 0);
  const expected = numberIn(quorum, "expected_votes");
  const device = sectionsNamed(quorum, "device").find((each) => valueIn(each, "model"));
  const deviceVotes = numberIn(device, "votes");
  const waitsForAll = isOn(valueIn(quorum, "wait_for_all") === undefined ? "two_node" : "wait_for_all");
  const oddWithoutWait = nodeVotes % 2 === 1 && !waitsForAll;
  const refusals: [when: boolean, text: string][] = [
    [
      isOn("auto_tie_breaker") && isOn("last_man_standing") && oddWithoutWait,
      "auto_tie_breaker & last_man_standing not available in odd sized cluster",
    ],
    [!!device && isOn("two_node"), "two_node and quorum device cannot be configured at the same time"],
    [!!device && isOn("last_man_standing"), "quorum.device is not compatible with last_man_standing"],
    [
      !!device && isOn("auto_tie_breaker") && !oddWithoutWait,
      "quorum.device is not compatible with auto_tie_breaker",
    ],
    [!!device && isOn("allow_downscale"), "quorum.device is not compatible with allow_downscale"],
    [
      !!device && deviceVotes === null && expected !== null,
      "quorum.device.votes must be specified when quorum.expected_votes is set",
    ],
    [
      !!device && deviceVotes === null && nodeVotes !== nodes.length,
      "quorum.device.votes must be specified when not all nodes votes 1",
    ],
    [
      !!device && !!deviceVotes && expected !== null && expected - deviceVotes < 2,
      "quorum.device.votes is too high or expected_votes is too low",
    ],
  ];
  const ofDevice = device ? (deviceVotes ?? nodeVotes - 1) : 0;
  return {
    total: nodeVotes + ofDevice,
    device: ofDevice,
    expected,
    refusal: refusals.find(([when]) => when)?.[1] ?? null,
  };
}

export const votesOfNode = (node: ConfSection | undefined): number => numberIn(node, "quorum_votes") ?? 1;

function numberIn(section: ConfSection | undefined, key: string): number | null {
  const value = valueIn(section, key);
  return value === undefined ? null : Number(value);
}
