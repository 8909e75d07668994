import { fencePrimitivesOf } from "@/compiler/editing/cluster-objects";
import { walkParameters } from "@/compiler/resource-parameters";
import { secretNames } from "@/compiler/secret-names";
import type { Definition, Secrets } from "@/protocol/definition";
import { parameterNameSchema } from "@/protocol/names";
import { MASK } from "@/protocol/secret-name";
import { replaceSecretsInside } from "@/protocol/secrets-inside";

/** Leaves room for a number within the length of a parameter's name. */
const LONGEST_KEY = 95;

/** A definition whose secret parameters have their values (or dots); only to be compiled, never to be kept. */
export function withSecrets(definition: Definition, secrets: Secrets | "masked"): Definition {
  if (secrets === "masked") return changeSecrets(withSecretNames(definition), () => MASK);
  return changeSecrets(definition, ({ owner, key }, value) => secrets[owner]?.[key] ?? value ?? "");
}

/**
 * A definition as it was read, taken apart: without the values of secret parameters, and those values. Which are
 * secret is known from the definition, or seen now.
 */
export function withoutSecrets(definition: Definition): { definition: Definition; secrets: Secrets } {
  const secrets: Secrets = {};
  const without = changeSecrets(withSecretNames(definition), ({ owner, key }, value) => {
    if (value !== undefined) secrets[owner] = { ...secrets[owner], [key]: value };
    return undefined;
  });
  return { definition: without, secrets };
}

/** For the preview of a change: dots where it has written a secret. The others stay without a value. */
export const withNewSecretsMasked = (changed: Definition): Definition =>
  changeSecrets(withSecretNames(changed), ({ isInside }, value) =>
    value === undefined ? undefined : isInside ? `${MASK}*` : MASK,
  );

/** For a simulation: secrets that a change leaves alone get their value from `stored`, all others dots. */
export const withStoredSecrets = (changed: Definition, stored: Secrets): Definition =>
  changeSecrets(withSecretNames(changed), ({ owner, key }, value) =>
    value === undefined ? (stored[owner]?.[key] ?? MASK) : MASK,
  );

export interface SecretPlace {
  /** Id of the resource, template, alert or recipient whose parameter it is. */
  owner: string;
  name: string;
  /** Under which the value is kept: the name; where an owner says one several times (by rules), `name.2` and so on. */
  key: string;
  /** It is a part of the parameter's value, where dots stand for it. Its key is `name.LABEL`. */
  isInside?: true;
}

/** All places of a secret, whether a value is there or not. */
export function secretPlaces(definition: Definition): SecretPlace[] {
  const places: SecretPlace[] = [];
  changeSecrets(definition, (place, value) => {
    places.push(place);
    return value;
  });
  return places;
}

const withSecretNames = (definition: Definition): Definition => ({
  ...definition,
  secretParameters: secretNames(definition),
});

function changeSecrets(
  definition: Definition,
  change: (place: SecretPlace, value: string | undefined) => string | undefined,
): Definition {
  const seen = new Map<string, number>();
  const keyOf = (owner: string, name: string) => {
    const count = (seen.get(`${owner} ${name}`) ?? 0) + 1;
    seen.set(`${owner} ${name}`, count);
    return count === 1 ? name : `${name}.${count}`;
  };
  // Their secrets travel beside their edits, and have parameters of their own.
  const devices = new Set(fencePrimitivesOf(definition).map(({ id }) => id));
  const configuration = walkParameters(definition.configuration, ({ owner, idRef, name }, value) => {
    if (definition.secretParameters[owner]?.includes(name)) {
      const key = keyOf(owner, name);
      // A reference has no value of its own.
      return idRef === undefined ? change({ owner, name, key }, value) : value;
    }
    if (value === undefined || devices.has(owner) || !parameterNameSchema.safeParse(name).success)
      return value;
    return replaceSecretsInside(value, (secret, label) => {
      const key = keyOf(owner, `${name}.${label}`.slice(0, LONGEST_KEY));
      return change({ owner, name, key, isInside: true }, secret === MASK ? undefined : secret) ?? MASK;
    });
  });
  return { ...definition, configuration };
}
