import { findResource } from "@/compiler/editing/find-resource";
import { healthChecksOf } from "@/compiler/editing/health-checks";
import { valuesOf } from "@/compiler/editing/name-values";
import { drbdResources, groupsOnDisk } from "@/features/storage/replicated-disks/model/drbd-resources";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** DRBD needs 6 s to notice that its peer is gone, and up to 10 s to bar it. */
const PAUSE_S = 16;
/** Their checks do not touch the disk. */
const unaffected = /:(IPaddr2?|IPv6addr|address|cloud-address|drbd)$/;

/** Checks that time out while writes pause. Such a service cannot be stopped either, so its healthy node would be fenced. */
export const shortTimeouts: FindTrouble = ({ definition, cluster }) => {
  const needed = PAUSE_S + Math.ceil((cluster.timing.tokenMs ?? 0) / 1000);
  const groups = new Set(drbdResources(definition).flatMap(({ name }) => groupsOnDisk(definition, name)));
  return [...groups]
    .flatMap(({ resources }) => resources)
    .flatMap(({ name: resource, type }) => {
      const seconds = shortestTimeout(definition, resource);
      if (unaffected.test(type) || seconds >= needed) return [];
      return [
        {
          kind: "timeout-too-short",
          level: "at-risk",
          about: { kind: "resource", name: resource },
          phrase: phrase("attention.timeout-too-short", { resource, seconds, needed }),
          causes: [],
          since: null,
          remedies: [],
        },
      ];
    });
};

function shortestTimeout(definition: Definition, name: string): number {
  const resource = findResource(definition, name);
  if (resource?.element !== "primitive") return Number.POSITIVE_INFINITY;
  const checks = healthChecksOf(resource, valuesOf(definition.configuration.operationDefaults ?? []).timeout);
  return Math.min(...[checks.looksAlive, checks.isAlive].flatMap((check) => check?.timeoutSeconds ?? []));
}
