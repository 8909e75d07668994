import { readFamily } from "@/agent/distribution/family";
import { readPackageManager } from "@/agent/distribution/package-managers";
import { allChoices, choicesFor, chooseSet } from "@/agent/distribution/package-names";
import { readMissingRepository } from "@/agent/distribution/repositories";
import type { PackageSearch } from "@/protocol/package-sources";

/** Asks the server's sources for packages that are given by the protocol's names. */
export async function findPackages(wanted: readonly string[], withinMs: number): Promise<PackageSearch> {
  const [family, manager] = await Promise.all([readFamily(), readPackageManager()]);
  const halfMs = Math.ceil(withinMs / 2);
  const refreshed = await manager.refresh(halfMs);
  const offered = await manager.readOffered(allChoices(family, wanted), halfMs);
  const names = wanted.flatMap((name) => chooseSet(family, name, offered) ?? choicesFor(family, name)[0]);
  const unavailable = names.filter((name) => !offered.has(name));
  return {
    names,
    unavailable,
    refreshed,
    repository: await readMissingRepository(wanted.filter((name) => !chooseSet(family, name, offered))),
  };
}
