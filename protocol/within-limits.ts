import { DEPTH_MAX, limits } from "@/protocol/agent-limits";

/** A value that is too large and may not be cut. */
export type Excess = { place: string; limit: number };

type Kind = keyof typeof limits;
type Container = Record<string | number, unknown>;

const PLACE_SHOWN = 200;
const GAP = " … ";
/** Up to these sizes no table is consulted. */
const smallest = Object.fromEntries(
  Object.entries(limits).map(([kind, table]) => [kind, Math.min(...table.map(({ max }) => max))]),
) as Record<Kind, number>;
/** Postgres stores neither in a text nor in JSONB. */
const unstorable = /[\0\p{Surrogate}]/gu;
/** Also matches pairs, but is several times faster. Almost no text has either. */
const maybeUnstorable = /[\0\ud800-\udfff]/;

/**
 * Brings a message of an agent within its limits, in place: cuts descriptions, and replaces NUL and lone surrogates. Call it
 * before the schema, whose cost for a long list of wrong entries is high. Returns the first value that refuses the message.
 */
export function bringWithinLimits(name: string, message: unknown): Excess | null {
  const path = [name];
  let excess: Excess | null = null;

  const refuse = (limit: number) => {
    excess ??= { place: storable(path.join(".").slice(0, PLACE_SHOWN)), limit };
  };
  /** The size to cut to; null: the value stays. */
  const check = (kind: Kind, size: number, mayCut = true): number | null => {
    if (size <= smallest[kind]) return null;
    // Fields that a sender made up must not make the patterns slow.
    const at = path.map((field) => field.slice(0, 64)).join(".");
    const limit = limits[kind].find(({ place }) => place.test(at));
    if (!limit || size <= limit.max) return null;
    if (limit.isCut && mayCut) return limit.max;
    refuse(limit.max);
    return null;
  };
  const visit = (value: unknown, depth: number): unknown => {
    if (typeof value === "string") {
      const max = check("text", value.length);
      return excess ? value : storable(shortened(value, max));
    }
    if (typeof value === "number") {
      const max = check("number", Math.abs(value));
      return max === null ? value : Math.sign(value) * max;
    }
    if (typeof value !== "object" || value === null) return value;
    if (depth > DEPTH_MAX) refuse(DEPTH_MAX);
    else if (ArrayBuffer.isView(value)) refuse(0);
    else if (Array.isArray(value)) visitList(value, depth + 1);
    else visitObject(value as Container, depth + 1);
    return value;
  };
  const visitList = (list: unknown[], depth: number) => {
    check("list", list.length);
    for (let index = 0; index < list.length && !excess; index++) list[index] = visit(list[index], depth);
  };
  const visitObject = (object: Container, depth: number) => {
    const fields = Object.keys(object);
    check("object", fields.length);
    for (const field of fields) {
      check("text", field.length, false);
      if (excess) return;
      path.push(field);
      const value = visit(object[field], depth);
      path.pop();
      const stored = storable(field);
      if (stored !== field) delete object[field];
      if (stored !== field || value !== object[field]) object[stored] = value;
    }
  };

  visit(message, 0);
  return excess;
}

const storable = (text: string): string =>
  maybeUnstorable.test(text) ? text.replace(unstorable, "\uFFFD") : text;

/** Keeps the beginning and the end: programs name the cause in either. */
function shortened(text: string, max: number | null): string {
  if (max === null) return text;
  const half = Math.floor((max - GAP.length) / 2);
  return text.slice(0, half) + GAP + text.slice(-half);
}
