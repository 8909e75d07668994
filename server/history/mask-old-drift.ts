import type { ConfigurationChange } from "@/protocol/configuration-change";
import { isSecretName, MASK } from "@/protocol/secret-name";
import { maskSecretsInside } from "@/protocol/secrets-inside";

/** Earlier releases recorded both values of a resource's password that another tool had changed. */
export const maskOldDrift = (changes: readonly ConfigurationChange[]): ConfigurationChange[] =>
  changes.map((change) =>
    change.element === "nvpair" && isSecretName(change.field ?? "")
      ? { ...change, ours: change.ours && MASK, theirs: change.theirs && MASK }
      : {
          ...change,
          ours: change.ours && maskSecretsInside(change.ours),
          theirs: change.theirs && maskSecretsInside(change.theirs),
        },
  );
