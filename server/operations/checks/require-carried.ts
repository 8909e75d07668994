import { walkParameters } from "@/compiler/resource-parameters";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";

/**
 * Refuses a new parameter value with a tab or a line break, whichever way it came in. Pacemaker would alter it, and the
 * cluster would then differ from its definition for good. @throws ProblemError `element.not-carried`
 */
export function requireCarried(before: Definition, after: Definition): void {
  const known = new Set<string | undefined>();
  walkParameters(before.configuration, (_, value) => {
    known.add(value);
    return value;
  });
  walkParameters(after.configuration, ({ owner, name }, value) => {
    if (/[\t\r\n]/.test(value ?? "") && !known.has(value))
      throw problemError({ code: "element.not-carried", params: { owner, parameter: name } });
    return value;
  });
}
