// Secrets of resources, templates and alerts. Those of fence devices travel beside the edits of their device.
import { fencePrimitivesOf } from "@/compiler/editing/cluster-objects";
import { walkParameters } from "@/compiler/resource-parameters";
import { type SecretPlace, secretPlaces, withoutSecrets } from "@/compiler/secret-values";
import type { Definition, Secrets } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { isSecretName, MASK } from "@/protocol/secret-name";

/** Where both have a value, the newer one counts. */
export const mergeSecrets = (older: Secrets, newer: Secrets): Secrets => ({
  ...older,
  ...Object.fromEntries(
    Object.entries(newer).map(([owner, values]) => [owner, { ...older[owner], ...values }]),
  ),
});

/** Takes the values that a change has written out of its definition. They replace those of `kept`. */
export function separateSecrets(
  changed: Definition,
  kept: Secrets,
): { definition: Definition; secrets: Secrets } {
  const { definition, secrets } = withoutSecrets(changed);
  // A client may send back the dots that it was shown, also with more text beside them.
  const written = Object.entries(secrets).map(([owner, values]) => [
    owner,
    Object.fromEntries(
      Object.entries(values).flatMap(([key, value]) => {
        const former = kept[owner]?.[key];
        if (!value.includes(MASK)) return [[key, value]];
        return former === undefined ? [] : [[key, value.replace(MASK, () => former)]];
      }),
    ),
  ]);
  return { definition, secrets: mergeSecrets(kept, Object.fromEntries(written)) };
}

/** Secrets are kept under the name of their resource, so they follow a rename. */
export function secretsAfter(secrets: Secrets, edit: Edit): Secrets {
  if (edit.type !== "rename") return secrets;
  const { [edit.id]: own, ...others } = secrets;
  return own ? { ...others, [edit.name]: own } : secrets;
}

const deviceIds = (definition: Definition) => new Set(fencePrimitivesOf(definition).map(({ id }) => id));

function resourcePlaces(definition: Definition): SecretPlace[] {
  const devices = deviceIds(definition);
  return secretPlaces(definition).filter(({ owner }) => !devices.has(owner));
}

/** The values that a definition needs, without those of fence devices. */
export function resourceSecrets(definition: Definition, secrets: Secrets): Secrets {
  const needed = new Map<string, Record<string, string>>();
  for (const { owner, key } of resourcePlaces(definition)) {
    const value = secrets[owner]?.[key];
    if (value !== undefined) needed.set(owner, { ...needed.get(owner), [key]: value });
  }
  return Object.fromEntries(needed);
}

/** Secret parameters that a change adds, and for which `secrets` has no value. */
export function missingSecrets(before: Definition, after: Definition, secrets: Secrets): SecretPlace[] {
  const known = new Set(secretPlaces(before).map(({ owner, key }) => `${owner} ${key}`));
  return resourcePlaces(after).filter(
    ({ owner, key }) => !known.has(`${owner} ${key}`) && secrets[owner]?.[key] === undefined,
  );
}

/** Parameters that a change adds with a secret's name and no value, such as those of XML that was copied to another id. */
export function emptiedSecrets(before: Definition, after: Definition): SecretPlace[] {
  const known = new Set(emptyPlaces(before).map(({ owner, name }) => `${owner} ${name}`));
  return emptyPlaces(after).filter(({ owner, name }) => !known.has(`${owner} ${name}`));
}

function emptyPlaces({ configuration, secretParameters }: Definition): SecretPlace[] {
  const places: SecretPlace[] = [];
  walkParameters(configuration, ({ owner, idRef, name }, value) => {
    const isEmpty = value === undefined && idRef === undefined && !secretParameters[owner]?.includes(name);
    if (isEmpty && isSecretName(name)) places.push({ owner, name, key: name });
    return value;
  });
  return places;
}

/** Warnings for Go Back: the passwords that stay although the revision had others, and those that come from it. */
export function passwordWarnings(wanted: Definition, inForce: Secrets, ofRevision: Secrets): Phrase[] {
  const [stay, back] = [new Set<string>(), new Set<string>()];
  for (const { owner, key } of resourcePlaces(wanted)) {
    const [now, then] = [inForce[owner]?.[key], ofRevision[owner]?.[key]];
    if (then !== undefined && now !== then) (now === undefined ? back : stay).add(owner);
  }
  return [
    ...(stay.size > 0 ? [phrase("safety.passwords-stay", { resources: [...stay].join(", ") })] : []),
    ...(back.size > 0 ? [phrase("safety.passwords-return", { resources: [...back].join(", ") })] : []),
  ];
}

/** Without the names and values of secrets whose parameter or resource is gone. */
export function withoutUnusedSecrets(
  definition: Definition,
  secrets: Secrets,
): { definition: Definition; secrets: Secrets } {
  const devices = deviceIds(definition);
  const used = new Set(secretPlaces(definition).map(({ owner, name }) => `${owner} ${name}`));
  const names = Object.entries(definition.secretParameters).flatMap(([owner, all]) => {
    const left = all.filter((name) => devices.has(owner) || used.has(`${owner} ${name}`));
    return left.length > 0 ? [[owner, left]] : [];
  });
  const ofDevices = Object.entries(secrets).filter(([owner]) => devices.has(owner));
  return {
    definition: { ...definition, secretParameters: Object.fromEntries(names) },
    secrets: { ...Object.fromEntries(ofDevices), ...resourceSecrets(definition, secrets) },
  };
}
