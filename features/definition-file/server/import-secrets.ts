import { problemsOf, requireNone } from "@/compiler/field-problems";
import { emptiedSecrets, missingSecrets, separateSecrets } from "@/compiler/resource-secrets";
import type { MissingSecret } from "@/features/definition-file/protocol";
import type { Definition, Secrets } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";

/** Secrets that neither the cluster nor the file has. Files of earlier releases contain the passwords of resources. */
export function secretsToEnter(now: Definition, wanted: Definition): MissingSecret[] {
  const { definition, secrets } = separateSecrets(wanted, {});
  return missingSecrets(now, definition, secrets).map(({ owner, key }) => ({
    resource: owner,
    parameter: key,
  }));
}

/** A password without a value cannot be entered unless the file lists it as a secret. @throws ProblemError `import.secret-empty` */
export function requireNoneEmptied(now: Definition, wanted: Definition): void {
  const [emptied] = emptiedSecrets(now, separateSecrets(wanted, {}).definition);
  if (!emptied) return;
  throw problemError({
    code: "import.secret-empty",
    params: { resource: emptied.owner, parameter: emptied.name },
  });
}

/** An import brings exactly the missing secrets. @throws ProblemError `import.secret-missing` | `definition.invalid` */
export function requireEntered(now: Definition, wanted: Definition, given: Secrets): void {
  const missing = secretsToEnter(now, wanted);
  const asked = new Set(missing.map(({ resource, parameter }) => `${resource}.${parameter}`));
  requireNone(
    problemsOf((report) => {
      for (const [resource, values] of Object.entries(given))
        for (const field of Object.keys(values).map((parameter) => `${resource}.${parameter}`))
          if (!asked.has(field)) report(`secrets.${field}`, "value.not-a-choice");
    }),
  );
  const lacking = missing.find(({ resource, parameter }) => given[resource]?.[parameter] === undefined);
  if (!lacking) return;
  const fields = { [`secrets.${lacking.resource}.${lacking.parameter}`]: "value.missing" as const };
  throw problemError({ code: "import.secret-missing", params: lacking, detail: { fields } });
}
