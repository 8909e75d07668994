import { readFile } from "node:fs/promises";
import { parseXml } from "@/agent/pacemaker/xml";
import { paths } from "@/agent/paths";
import { allResources } from "@/agent/process-watch/watched-resources";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { ifMissing } from "@/common/if-missing";
import { findObstacle } from "@/features/service-discovery/agent/container-obstacles";
import { describeService } from "@/features/service-discovery/agent/describe-service";
import { examine } from "@/features/service-discovery/agent/examine";
import type { Findings } from "@/features/service-discovery/agent/findings";
import { readWrittenInside } from "@/features/service-discovery/agent/host/containers";
import { readSurvey, type Survey } from "@/features/service-discovery/agent/host/survey";
import { readPackagesOf } from "@/features/service-discovery/agent/needs";
import { outermost } from "@/features/service-discovery/agent/places";
import { hasNoNeeds, subjectOfResource } from "@/features/service-discovery/agent/resources";
import { type Subject, subjectsOf } from "@/features/service-discovery/agent/subjects";
import type { Discovery, Gap } from "@/features/service-discovery/protocol";

const MOST_SERVICES = 300;
const MOST_NAMED = 10;
const MEASURE_ONE_MS = 5000;
const MEASURE_ALL_MS = 15_000;

async function withResources(running: Subject[], survey: Survey): Promise<Subject[]> {
  const cib = await readFile(`${paths.cib}/cib.xml`, "utf8").catch(ifMissing(null));
  const subjects = new Map(running.map((each) => [each.id, each]));
  for (const resource of cib ? allResources(parseXml(cib)) : []) {
    const subject =
      hasNoNeeds(resource) || survey.disk.isLate ? null : await subjectOfResource(resource, running, survey);
    if (subject?.processes.length) subjects.set(subject.id, subject);
  }
  const taken = new Set(
    [...subjects.values()].flatMap(({ resource, processes }) => (resource ? processes : [])),
  );
  return [...subjects.values()].map((each) =>
    each.resource ? each : { ...each, processes: each.processes.filter((process) => !taken.has(process)) },
  );
}

/** The work that grows with the data: sizes of folders, and what containers have written outside their volumes. */
async function measure(all: readonly Findings[]): Promise<Map<string, number>> {
  const deadline = performance.now() + MEASURE_ALL_MS;
  const allowedMs = () => Math.round(Math.min(MEASURE_ONE_MS, deadline - performance.now()));
  const sizes = new Map<string, number>();
  for (const folder of new Set(all.flatMap(({ data }) => outermost(data.keys())))) {
    const timeoutMs = allowedMs();
    if (timeoutMs <= 0) break;
    // Exit code 1: a file vanished meanwhile.
    const output = await runCommand("du", ["--summarize", "--block-size=1", "--", folder], {
      timeoutMs,
      accept: [0, 1],
    }).catch(() => null);
    if (output?.stdout) sizes.set(folder, Number.parseInt(output.stdout, 10));
  }
  for (const found of all) {
    const { container } = found.subject;
    if (!container) continue;
    const timeoutMs = allowedMs();
    const folders = timeoutMs > 0 ? await readWrittenInside(container, timeoutMs) : null;
    if (!folders) found.gap("folder-not-searched", `${container.Name}:/`);
    for (const folder of folders?.slice(0, MOST_NAMED) ?? []) found.gap("data-in-container", folder);
  }
  return sizes;
}

/** Ports of the kernel, and of programs that a login, a user's systemd or cron has started. */
function strayPorts(all: readonly Findings[], { sockets }: Survey): Gap[] {
  const taken = new Set(
    all
      .filter(({ subject }) => !/^crond?\.service$/.test(subject.id))
      .flatMap(({ ports }) => ports.map(({ port }) => port)),
  );
  const stray = new Set(
    [...sockets.ports.values()]
      .filter(({ protocol, port }) => protocol === "tcp" && !taken.has(port))
      .map(({ port }) => port),
  );
  return [...stray].slice(0, MOST_NAMED).map((port) => ({ kind: "outside-units", about: String(port) }));
}

async function addObstacle(found: Findings): Promise<void> {
  if (found.disk.isLate) return found.gap("list-incomplete");
  found.obstacle = await findObstacle(found.subject, found.survey.units).catch(
    () => void found.gap("list-incomplete"),
  );
}

async function discover(searchMs: number): Promise<Discovery> {
  const survey = await readSurvey(searchMs);
  const subjects = await withResources(subjectsOf(survey), survey);
  const all = await examine(subjects.slice(0, MOST_SERVICES), survey);
  for (const found of all) if (!found.isSystem && !found.subject.resource) await addObstacle(found);
  const isCut = subjects.length > MOST_SERVICES || survey.disk.isLate;
  const [owners, sizes] = await Promise.all([readPackagesOf(all), measure(all)]);
  return {
    services: all
      .map((found) => describeService(found, all, owners, sizes))
      .sort((a, b) => a.name.localeCompare(b.name)),
    gaps: survey.gaps.concat(isCut ? { kind: "list-incomplete", about: null } : strayPorts(all, survey)),
  };
}

let underWay: Promise<Discovery> | null = null;

/** Requests that overlap share one search. */
export const discoverServices: Executor<"services.discover"> = (_, context) => {
  underWay ??= discover(context.remainingMs() / 2).finally(() => {
    underWay = null;
  });
  return underWay;
};
