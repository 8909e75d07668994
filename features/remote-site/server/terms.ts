import type { FilesTerm } from "@/features/remote-site/protocol";
import type { Site } from "@/features/remote-site/server/site";

/** A link of an older release has no records until its next switch. */
export const numberOf = (files: FilesTerm | null): number => files?.term ?? 0;

/** Makes the active site's term one higher than the standby's. If one site cannot record it, neither has a term. */
export async function writeTerms(active: Site, standby: Site): Promise<void> {
  const term = Math.max(numberOf(await active.readTerm()), numberOf(await standby.readTerm()));
  const isRecorded = (await active.recordsTerms()) && (await standby.recordsTerms());
  await active.writeTerm(isRecorded ? { term: term + 1, role: "active" } : null);
  await standby.writeTerm(isRecorded ? { term, role: "standby" } : null);
}
