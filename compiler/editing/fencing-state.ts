import { rankOf } from "@/compiler/editing/name-values";
import { rootOf } from "@/compiler/resource-parameters";
import { childElements, type XmlElement } from "@/compiler/xml-document/tree";
import type { NameValue, NameValueSet } from "@/protocol/cib-model/name-values";
import { isNative, type NativePart } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";

/** Newer versions of Pacemaker prefer the second name; older ones do not know it. */
export const fencingOptionNames = ["stonith-enabled", "fencing-enabled"] as const;
/** Without it, Pacemaker takes a node that it has not seen since its start for switched off. */
export const STARTUP_FENCING = "startup-fencing";
const HIGHEST = Number.POSITIVE_INFINITY;

type OptionSet = NameValueSet | NativePart;
/** The names of one option that is on by default. */
type Names = readonly string[];

/** One place that says whether nodes are fenced. */
interface Saying {
  /** The highest counts. */
  rank: number;
  value: string;
  /** Which name it uses; null: not known. */
  option: string | null;
  /** null: it counts always; else by what it may count or not. */
  unless: unknown;
}

type State = "on" | "off" | "perhaps";

/**
 * Whether Pacemaker fences, which it does unless it is told not to. `perhaps`: a rule decides, two sets with the same
 * score or both names of the option say different things, or it is said in a form that is not understood here.
 */
export function fencingState(definition: Definition): State {
  const states = [switchState(definition), startupState(definition)];
  return states.includes("off") ? "off" : states.includes("perhaps") ? "perhaps" : "on";
}

export const startupState = (definition: Definition): State =>
  stateOf(fencingSayings(definition, [STARTUP_FENCING]));

export function switchState(definition: Definition): State {
  const sayings = fencingSayings(definition);
  const [old, renamed] = fencingOptionNames.map((name) =>
    sayings.filter(({ option }) => option === null || option === name),
  ) as [Saying[], Saying[]];
  if (renamed.length === 0) return stateOf(old);
  if (old.length === 0) return stateOf(renamed);
  return stateOf(old) === stateOf(renamed) ? stateOf(old) : "perhaps";
}

function stateOf(sayings: readonly Saying[]): State {
  const ranks = [...new Set(sayings.map(({ rank }) => rank))].sort((a, b) => (a === b ? 0 : b > a ? 1 : -1));
  const seen = new Set<boolean>();
  for (const rank of ranks) {
    const here = sayings.filter((each) => each.rank === rank);
    for (const { value } of here) seen.add(isOff(value));
    // Nothing below it counts.
    if (here.some(({ unless }) => unless === null)) break;
    // No rule may hold, and Pacemaker goes on to what is said below.
    if (rank === ranks.at(-1)) seen.add(false);
  }
  if (!seen.has(true)) return "on";
  return seen.has(false) ? "perhaps" : "off";
}

/** All that says it, as it stands. */
export const fencingSayings = (
  { configuration }: Definition,
  names: Names = fencingOptionNames,
): Saying[] => {
  const sets = configuration.clusterOptions ?? [];
  return sets.flatMap((set) =>
    isNative(set) ? unreadable(set, HIGHEST, names) : sayingsIn(set, sets, names),
  );
};

/** Pacemaker's words for false; what it does not understand leaves its default. */
const isOff = (value: string) => /^(false|no|off|n|0)$/i.test(value);

function sayingsIn(set: NameValueSet, sets: readonly OptionSet[], names: Names): Saying[] {
  const rank = rankOf(set);
  const said = set.idRef === undefined ? set : sets.find((each) => !isNative(each) && each.id === set.idRef);
  // It stands for one that is not there, or that is not understood.
  if (!said || isNative(said)) return [{ rank, value: "false", option: null, unless: set }];
  const rules = [set.rule ?? [], set.other, said.rule ?? [], said.other].flat();
  const unless = rules.length > 0 ? rules : null;
  return said.pairs.flatMap((pair): Saying[] => {
    if (isNative(pair)) return unreadable(pair, rank, names);
    const { name, value } = pair.idRef === undefined ? pair : borrowed(pair, sets, names);
    // Older Pacemakers take this word as if nothing were said.
    return names.includes(name ?? "") && value !== undefined && value !== "#default"
      ? [{ rank, value, option: name ?? null, unless }]
      : [];
  });
}

/** A pair that stands for another, under its own name where it has one; of one that is not there nothing is known. */
function borrowed({ idRef, name }: NameValue, sets: readonly OptionSet[], names: Names): NameValue {
  const lender = sets
    .flatMap((set) => (isNative(set) ? [] : set.pairs))
    .find((pair): pair is NameValue => !isNative(pair) && pair.id === idRef);
  return { name: name ?? lender?.name ?? names[0], value: lender?.value ?? "false" };
}

/** What the model has no fields for may count, or not. */
function unreadable(part: NativePart, rank: number, names: Names): Saying[] {
  const root = rootOf(part);
  const values = root ? [root, ...within(root)].flatMap((each) => valueIn(each, names)) : [];
  return values.map((value) => ({ rank, value, option: null, unless: part }));
}

function valueIn({ name, attributes }: XmlElement, names: Names): string[] {
  if (attributes.has("id-ref")) return ["false"];
  return name === "nvpair" && names.includes(attributes.get("name") ?? "")
    ? [attributes.get("value") ?? "false"]
    : [];
}

const within = (element: XmlElement): XmlElement[] =>
  childElements(element).flatMap((child) => [child, ...within(child)]);
