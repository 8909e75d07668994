import { perObject } from "@/common/remember";
import { type Relation, relationsOf } from "@/compiler/editing/dependency-relations";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Resource } from "@/protocol/cib-model/resources";
import type { Definition } from "@/protocol/definition";

/** Where a group begins, as against where it is complete; no id has a blank. */
const BEGIN = " begins";

/**
 * A way on which `from` depends on `to`, each object named once: in starting, or in where it runs. Groups count with
 * the order of their members. null: there is none.
 */
export function dependencyPath(definition: Definition, from: string, to: string): string[] | null {
  for (const kind of ["order", "together"] as const) {
    const graph = graphsOf(definition)[kind];
    const found = search(graph, from, graph.has(to + BEGIN) ? to + BEGIN : to);
    if (found) return named(found);
  }
  return null;
}

/** A circle in which an object depends on itself; null: there is none. */
export function circleThrough(definition: Definition, id: string): string[] | null {
  for (const kind of ["order", "together"] as const) {
    const graph = graphsOf(definition)[kind];
    for (const start of new Set([id, ...(graph.has(id + BEGIN) ? [id + BEGIN] : [])])) {
      for (const next of graph.get(start) ?? []) {
        const found = search(graph, next, start);
        if (found) return named([start, ...found]);
      }
    }
  }
  return null;
}

/** Every object that is in a circle, and possibly some that lie between two circles. One pass for all objects. */
export function circleCandidates(definition: Definition): Set<string> {
  const kept = Object.values(graphsOf(definition)).flatMap((graph) => {
    const backwards = withoutDeadEnds(reversed(graph));
    return [...withoutDeadEnds(graph)].filter((id) => backwards.has(id));
  });
  return new Set(named(kept));
}

type Graph = ReadonlyMap<string, ReadonlySet<string>>;

const graphsOf = perObject((definition: Definition) => ({
  order: graphOf(definition, "order"),
  together: graphOf(definition, "together"),
}));

function reversed(graph: Graph): Graph {
  const back = new Map<string, Set<string>>();
  for (const [of, ons] of graph) for (const on of ons) back.set(on, (back.get(on) ?? new Set()).add(of));
  return back;
}

/** The objects from which a path leads into a circle (Kahn's algorithm). */
function withoutDeadEnds(graph: Graph): Set<string> {
  const back = reversed(graph);
  const exits = new Map([...graph].map(([id, ons]) => [id, ons.size]));
  const dead = [...back.keys()].filter((id) => !exits.get(id));
  for (const id of dead)
    for (const of of back.get(id) ?? []) {
      exits.set(of, (exits.get(of) ?? 0) - 1);
      if (exits.get(of) === 0) dead.push(of);
    }
  return new Set([...exits].flatMap(([id, count]) => (count > 0 ? id : [])));
}

/** Who depends on whom directly. A group is complete after its last member, which comes after ... its begin. */
function graphOf(definition: Definition, kind: "order" | "together"): Graph {
  const graph = new Map<string, Set<string>>();
  const put = (of: string, on: string) => graph.set(of, (graph.get(of) ?? new Set()).add(on));
  for (const resource of definition.configuration.resources ?? []) structure(resource, put);
  const begin = (id: string) => (containers.has(id) ? id + BEGIN : id);
  const containers = new Set([...graph.keys()].filter((key) => graph.has(key + BEGIN)));
  for (const { of, on } of relationsOf(definition).filter(counts(kind))) put(begin(of), on);
  return graph;
}

const counts = (kind: "order" | "together") => (relation: Relation) =>
  relation.what === kind || (kind === "order" && relation.what === "noted");

function structure(resource: Resource, put: (of: string, on: string) => Map<string, Set<string>>): void {
  if (isNative(resource) || resource.element === "primitive" || resource.element === "template") return;
  const inner =
    resource.element === "group"
      ? resource.members.flatMap((member) => (isNative(member) ? [] : [member]))
      : [resource.element === "clone" ? resource.member : resource.primitive].flatMap((each) =>
          each === undefined || isNative(each) ? [] : [each],
        );
  for (const each of inner) structure(each, put);
  // An entry for the begin of each, so that it is known as a container.
  let before = resource.id + BEGIN;
  put(before, "").get(before)?.delete("");
  for (const each of inner) {
    put(each.element === "primitive" ? each.id : each.id + BEGIN, before);
    before = each.id;
  }
  put(resource.id, before);
}

function search(graph: Graph, from: string, to: string): string[] | null {
  const cameFrom = new Map<string, string | null>([[from, null]]);
  const waiting = [from];
  for (let here = waiting.shift(); here !== undefined; here = waiting.shift()) {
    if (here === to) {
      const path: string[] = [];
      for (let at: string | null = here; at !== null; at = cameFrom.get(at) ?? null) path.unshift(at);
      return path;
    }
    for (const next of graph.get(here) ?? []) {
      if (cameFrom.has(next)) continue;
      cameFrom.set(next, here);
      waiting.push(next);
    }
  }
  return null;
}

const named = (path: readonly string[]) =>
  path.map((each) => each.replace(BEGIN, "")).filter((each, i, all) => each !== all[i - 1]);
