import { type DebianCache, debianCache } from "@/lab/debian-root";
import type { Say } from "@/lab/stage";
import { rpmRoots } from "@/lab/stand-ins/rpm-roots";
import { ubuntuRoots } from "@/lab/stand-ins/ubuntu-roots";
import { STAND_IN_BASIS, type StandIn } from "@/lab/suite";

/** The roots and packages of a stand-in. Makes the stages that the cache lacks. */
export async function standInCache(name: StandIn, say: Say, hasOwnKernel = false): Promise<DebianCache> {
  if (name === "ubuntu") return ubuntuRoots(await debianCache(STAND_IN_BASIS, say), say);
  return rpmRoots(name, await debianCache(STAND_IN_BASIS, say, "cluster"), say, hasOwnKernel);
}
