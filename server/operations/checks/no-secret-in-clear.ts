import { fencePrimitivesOf } from "@/compiler/editing/cluster-objects";
import { withoutSecrets } from "@/compiler/secret-values";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";
import { isSecretName } from "@/protocol/secret-name";

/**
 * Refuses the secrets that a change may not write into a definition: those of fence devices, which must invalidate the
 * device's test, and those under an ordinary name, which the record of the request would keep. All others are sealed.
 * @throws ProblemError `element.secret-in-clear`
 */
export function requireNoSecretInClear(definition: Definition): void {
  const devices = new Set(fencePrimitivesOf(definition).map(({ id }) => id));
  const apart = withoutSecrets(definition);
  for (const [owner, values] of Object.entries(apart.secrets))
    for (const name of Object.keys(values).map((key) => key.replace(/\.\d+$/, "")))
      if (
        devices.has(owner) ||
        (!isSecretName(name) && apart.definition.secretParameters[owner]?.includes(name))
      )
        throw inClear(owner, name);
}

const inClear = (device: string, parameter: string) =>
  problemError({ code: "element.secret-in-clear", params: { device, parameter } });
