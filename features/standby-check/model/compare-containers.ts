import {
  copyable,
  type Difference,
  namesOf,
  type Pair,
  refusal,
} from "@/features/standby-check/model/difference";
import { phrase } from "@/protocol/phrase";

export const compareContainers = (pair: Pair): Difference[] =>
  (pair.needs.containers ?? []).flatMap(({ name, isMadeByUnit }, index) => {
    const params = { ...namesOf(pair), name };
    const { found, hasParts } = pair.standby.containers?.[index] ?? {};
    const isEqual = isMadeByUnit || (found && found.digest === pair.owner.containers?.[index]?.found?.digest);
    if (found && (found.isRunning || (!isEqual && !found.isHeld)))
      return refusal("images", phrase("standby.container-taken", params));
    if (isEqual && hasParts) return [];
    const change = isEqual
      ? "standby.copy-container-parts"
      : found
        ? "standby.replace-container"
        : "standby.copy-container";
    return copyable("images", phrase("standby.container-differs", params), phrase(change, { name }));
  });
