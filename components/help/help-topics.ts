import type { DialogRequest } from "@/components/verbs/dialog-request";
import type { Verb } from "@/components/verbs/verb";

/**
 * Where the manual may explain a dialog, best first: under its kind or the operation that it confirms, then under the name of
 * its feature's texts. So a new dialog of a feature has help without a section of its own.
 */
export function topicsOf(request: DialogRequest, verbs: readonly Verb[]): string[] {
  const own = "draft" in request ? request.draft.type : request.kind;
  const feature = verbs.find(({ id, asks }) => id === own || asks === own)?.label?.split(".")[0];
  return feature ? [own, feature] : [own];
}
