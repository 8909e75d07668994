import { constraintsOf } from "@/agent/pacemaker/cib-changes";
import { childNamed, descendants, type XmlElement } from "@/agent/pacemaker/xml";
import { secondsOf } from "@/compiler/editing/seconds-of";
import { isTemporaryConstraint } from "@/compiler/temporary-constraints";

/** A node's instance of a promotable clone that Pacemaker rates lower than another node's. */
export interface UnreadyCopy {
  clone: string;
  /** The clone's longest monitor interval. Resource agents set the promotion score in their monitor. */
  monitorSeconds: number;
  /** Changes when the score or a temporary constraint does. */
  state: string;
  /** The CIB as it will be if the copy catches up. */
  caughtUp: XmlElement;
}

const named = (element: XmlElement | undefined, ...names: string[]): XmlElement[] =>
  element ? [...descendants(element)].filter(({ name }) => names.includes(name)) : [];

/** Looks at the clone `resource`, or at the clones whose promoted role the group `resource` follows. null: all are ready. */
export function unreadyCopy(cib: XmlElement, resource: string, node: string): UnreadyCopy | null {
  const caughtUp = structuredClone(cib);
  const unready = clonesOf(caughtUp, resource).flatMap((clone) => {
    const changes = [
      ...named(clone, "primitive").flatMap(({ attributes }) =>
        raiseScore(caughtUp, `master-${attributes.id}`, node),
      ),
      ...removeTemporaryConstraints(caughtUp, clone),
    ];
    return changes.length > 0 ? { clone, changes } : [];
  });
  const clone = unready[0]?.clone.attributes.id;
  if (!clone) return null;
  const intervals = unready
    .flatMap((each) => named(each.clone, "op"))
    .map(({ attributes }) => (attributes.name === "monitor" ? (secondsOf(attributes.interval) ?? 0) : 0));
  const state = unready.flatMap(({ changes }) => changes).join(" ");
  return { clone, monitorSeconds: Math.max(0, ...intervals), state, caughtUp };
}

function clonesOf(cib: XmlElement, resource: string): XmlElement[] {
  const resources = childNamed(childNamed(cib, "configuration"), "resources");
  const own = resources?.children.find(({ attributes }) => attributes.id === resource);
  const ids = [resource, ...named(own, "primitive").map(({ attributes }) => attributes.id)];
  const followed = constraintsOf(cib)
    .map(({ attributes }) => attributes)
    .filter((each) => ids.includes(each.rsc) && /^(Promoted|Master)$/.test(each["with-rsc-role"] ?? ""))
    .map((each) => each["with-rsc"]);
  return named(resources, "clone", "master").filter(({ attributes }) =>
    [resource, ...followed].includes(attributes.id),
  );
}

/** Gives the node the best score of all. Returns what was changed. */
function raiseScore(cib: XmlElement, name: string, node: string): string[] {
  const states = named(childNamed(cib, "status"), "node_state");
  const pairIn = (state?: XmlElement) =>
    named(state, "nvpair").find(({ attributes }) => attributes.name === name);
  const scoreIn = (state?: XmlElement) =>
    Number((pairIn(state)?.attributes.value ?? "-INFINITY").replace("INFINITY", "1000000"));
  const own = states.find(({ attributes }) => attributes.uname === node);
  const [score, best] = [scoreIn(own), Math.max(...states.map(scoreIn))];
  const [set] = named(childNamed(own, "transient_attributes"), "instance_attributes");
  if (!set || !(score < best)) return [];
  const pair = pairIn(own);
  const attributes = { id: `caught-up-${name}`, name, value: String(best) };
  if (pair) pair.attributes = attributes;
  else set.children.push({ name: "nvpair", attributes, children: [], text: "" });
  return [`${name}=${score}`];
}

/** DRBD removes its constraint a moment after the copy is complete. Returns the ids. */
function removeTemporaryConstraints(cib: XmlElement, clone: XmlElement): string[] {
  const section = childNamed(childNamed(cib, "configuration"), "constraints");
  const temporary = constraintsOf(cib).filter(
    ({ attributes: { id = "", rsc } }) => rsc === clone.attributes.id && isTemporaryConstraint(id),
  );
  if (section) section.children = section.children.filter((each) => !temporary.includes(each));
  return temporary.map(({ attributes }) => attributes.id ?? "");
}
