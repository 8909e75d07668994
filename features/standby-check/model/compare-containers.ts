import {
  copyable,
  type Difference,
  namesOf,
  type Pair,
  refusal,
} from "@/features/standby-check/model/difference";
import { phrase } from "@/protocol/phrase";
import { isInDirectory } from "@/protocol/unmounted-data";

export const compareContainers = (pair: Pair): Difference[] =>
  (pair.needs.containers ?? []).flatMap(({ name, isMadeByUnit, dataFolders }, index) => {
    const params = { ...namesOf(pair), name };
    const folder = dataFolders.find((each) => !pair.except.some((moved) => isInDirectory(each, moved)));
    if (folder) return refusal("images", phrase("standby.container-data-left", { name, folder }));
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
