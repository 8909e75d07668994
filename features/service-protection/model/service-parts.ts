import type { FoundService } from "@/features/service-discovery/protocol";
import { unitOfContainer } from "@/protocol/container";

/** The unit that the cluster runs for it. */
export const unitOf = ({ unit, container }: FoundService): string | null =>
  unit ?? (container && unitOfContainer(container));

/** What the cluster takes over from these services, which come in start order. */
export function partsOf(services: readonly FoundService[]) {
  const jobs = services.flatMap((each) => each.jobs);
  const timers = jobs.filter((job) => job.kind === "timer");
  const own = services.flatMap((service) =>
    service.startedBy.filter((each) => /\.(socket|path)$/.test(each)).concat(unitOf(service) ?? []),
  );
  // Clients use the service that starts last.
  const ports = services.toReversed().flatMap(({ needs }) => needs.ports);
  return {
    units: [...new Set([...own, ...timers.map(({ unit }) => unit)])],
    jobUnits: [...new Set(timers.map(({ activates }) => activates))].filter((unit) => !own.includes(unit)),
    cron: jobs
      .filter((job) => job.kind === "cron")
      .map(({ file, lineDigest, user }) => ({ file, lineDigest, user })),
    port: ports.find(({ protocol, address }) => protocol === "tcp" && address === null)?.port ?? null,
  };
}
