import type { FoundService } from "@/features/service-discovery/protocol";

/** What the cluster takes over from these services, which come in start order. */
export function partsOf(services: readonly FoundService[]) {
  const jobs = services.flatMap((each) => each.jobs);
  const timers = jobs.filter((job) => job.kind === "timer");
  const own = services.flatMap(({ unit, startedBy }) => [
    ...startedBy.filter((each) => /\.(socket|path)$/.test(each)),
    ...(unit ? [unit] : []),
  ]);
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
