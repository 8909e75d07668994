import { withLinkPriorities } from "@/compiler/corosync-conf/foreign-link-priorities";
import { idWithoutWriting } from "@/compiler/corosync-conf/generated-node-id";
import { hasUnlistedNodes } from "@/compiler/corosync-conf/rings";
import {
  type ConfSection,
  isOnIn,
  isSection,
  nodeSections,
  readSections,
  sectionsNamed,
  valueIn,
  writeSections,
} from "@/compiler/corosync-conf/sections";

/**
 * A corosync.conf made elsewhere with our members in it: who is a node, on which addresses, and what follows from
 * their number. Everything else stays as it is, also the cluster's name. Answers the very same text when nothing of this differs.
 */
export function keepForeign(foreign: string, ours: string): string {
  const before = readSections(foreign);
  if (hasUnlistedNodes(before)) return foreign;
  const wanted = readSections(ours);
  const after = withNodes(before, wanted);
  return writeSections(after) === writeSections(before) ? foreign : writeSections(after);
}

function withNodes(before: ConfSection, wanted: ConfSection): ConfSection {
  const had = nodeSections(before);
  const nodes = nodeSections(wanted).map((node) => {
    const known = had.find((each) => isSameNode(each, node));
    return known ? merged(known, node) : newNode(before, node);
  });
  const stay = had.filter((each) => nodes.some((node) => isSameNode(each, node))).length;
  const members = {
    same: stay === had.length && stay === nodes.length,
    before: had.length,
    now: nodes.length,
  };
  return {
    ...before,
    entries: before.entries.map((entry) => {
      if (!isSection(entry)) return entry;
      if (entry.name === "nodelist") return { ...entry, entries: [...without(entry, "node"), ...nodes] };
      if (entry.name === "totem") return withLinkPriorities(before, wanted, entry);
      if (entry.name !== "quorum") return entry;
      return withVotes(entry, sectionsNamed(wanted, "quorum")[0], members);
    }),
  };
}

/** Options with which Corosync does not start if there is a quorum device (votequorum(5)). */
const notBesideDevice = [
  ...["two_node", "allow_downscale", "last_man_standing", "last_man_standing_window"],
  ...["auto_tie_breaker", "auto_tie_breaker_node"],
];

/**
 * The votes of nodes and witness. `expected_votes` overrides Corosync's own count, so it is removed when a node or device is
 * added or removed. Otherwise both halves of a larger cluster could have quorum, and a smaller cluster could have none after
 * a power cut. A quorum device that was set up with other tools stays.
 */
function withVotes(
  quorum: ConfSection,
  wanted: ConfSection | undefined,
  nodes: { same: boolean; before: number; now: number },
): ConfSection {
  const [device] = sectionsNamed(wanted, "device");
  const [had] = sectionsNamed(quorum, "device");
  if (device) {
    if (nodes.same && had && writeSections(had) === writeSections(device)) return quorum;
    const others = leaving(quorum, "expected_votes", ...notBesideDevice);
    return { ...others, entries: [...without(others, "device"), device] };
  }
  if (nodes.same) return quorum;
  const counted = leaving(quorum, "expected_votes");
  if (had) return withDeviceVotes(counted, had, nodes);
  if (isOnIn(counted, "auto_tie_breaker")) return withTieBreaker(counted, nodes.now);
  const twoNode = valueIn(wanted, "two_node");
  if (valueIn(counted, "two_node") === twoNode) return counted;
  const others = leaving(counted, "two_node");
  return twoNode ? { ...others, entries: [...others.entries, { key: "two_node", value: twoNode }] } : others;
}

/**
 * `auto_tie_breaker` excludes `two_node`. With an odd number of nodes, Corosync only uses it together with `wait_for_all`, and
 * does not start at all if `last_man_standing` is set too.
 */
function withTieBreaker(quorum: ConfSection, nodes: number): ConfSection {
  const others = leaving(quorum, "two_node");
  if (nodes % 2 === 0 || isOnIn(quorum, "wait_for_all")) return others;
  const waiting = leaving(others, "wait_for_all");
  return { ...waiting, entries: [...waiting.entries, { key: "wait_for_all", value: "1" }] };
}

/** A device with the algorithm `lms` needs one vote less than there are nodes. Other numbers of votes are kept. */
function withDeviceVotes(
  quorum: ConfSection,
  device: ConfSection,
  { before, now }: { before: number; now: number },
): ConfSection {
  if (
    valueIn(device, "votes") !== String(before - 1) ||
    valueIn(sectionsNamed(device, "net")[0], "algorithm") !== "lms"
  )
    return quorum;
  const entries = device.entries.map((each) =>
    !isSection(each) && each.key === "votes" ? { ...each, value: String(now - 1) } : each,
  );
  return {
    ...quorum,
    entries: quorum.entries.map((each) => (each === device ? { ...device, entries } : each)),
  };
}

const leaving = (section: ConfSection, ...keys: string[]): ConfSection => ({
  ...section,
  entries: section.entries.filter((each) => isSection(each) || !keys.includes(each.key)),
});

/** A file without ids stays without. */
function newNode(conf: ConfSection, node: ConfSection): ConfSection {
  const id = idWithoutWriting(conf, valueIn(node, "ring0_addr") ?? "");
  return id === Number(valueIn(node, "nodeid")) ? leaving(node, "nodeid") : node;
}

/** By nodeid or, where it is missing (optional over UDP), by address or name. */
function isSameNode(known: ConfSection, node: ConfSection): boolean {
  const id = valueIn(known, "nodeid");
  if (id !== undefined) return id === valueIn(node, "nodeid");
  const addresses = node.entries.flatMap((each) => (isSection(each) ? [] : [each.value]));
  return known.entries.some(
    (each) => !isSection(each) && /^ring\d+_addr$|^name$/.test(each.key) && addresses.includes(each.value),
  );
}

const without = (section: ConfSection, name: string) =>
  section.entries.filter((entry) => !isSection(entry) || entry.name !== name);

/** What its maker said of a node, with our name and addresses where they are said at all or new. */
function merged(known: ConfSection, wanted: ConfSection): ConfSection {
  const values = new Map(
    wanted.entries.flatMap((entry) => (isSection(entry) ? [] : [[entry.key, entry.value] as const])),
  );
  const said = new Set(known.entries.flatMap((entry) => (isSection(entry) ? [] : [entry.key])));
  const kept = known.entries.filter(
    (entry) => isSection(entry) || !/^ring\d+_addr$/.test(entry.key) || values.has(entry.key),
  );
  const added = [...values].filter(([key]) => /^ring\d+_addr$/.test(key) && !said.has(key));
  // Corosync refuses several links unless every node has a name.
  if (added.length > 0 && !said.has("name")) added.push(["name", values.get("name") ?? ""]);
  return {
    name: "node",
    entries: [...kept, ...added.map(([key, value]) => ({ key, value }))],
  };
}
