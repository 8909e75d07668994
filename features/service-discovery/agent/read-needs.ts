import type { Executor } from "@/agent/tasks/task-context";
import { durabilityRisks } from "@/features/service-discovery/agent/check-durability";
import { dataInContainers, dataLeft } from "@/features/service-discovery/agent/data-left";
import { examine } from "@/features/service-discovery/agent/examine";
import { readSurvey } from "@/features/service-discovery/agent/host/survey";
import { needsOf, readPackagesOf } from "@/features/service-discovery/agent/needs";
import { hasNoNeeds, subjectOfResource } from "@/features/service-discovery/agent/resources";
import { type Subject, subjectsOf } from "@/features/service-discovery/agent/subjects";
import { plainTypeOf } from "@/protocol/unit-resource";

export const readNeeds: Executor<"services.needs"> = async (input, context) => {
  const resources = input.resources
    .map((each) => ({
      ...each,
      type: plainTypeOf(each),
      parameters: new Map(Object.entries(each.parameters)),
      pidFile: null,
    }))
    .filter((resource) => !hasNoNeeds(resource));
  if (resources.length === 0) return { needs: needsOf([], null, []), unknown: [], risks: [] };
  const survey = await readSurvey(context.remainingMs() / 2);
  const running = subjectsOf(survey);
  const subjects: Subject[] = [];
  for (const resource of resources) {
    const subject = await subjectOfResource(resource, running, survey);
    if (subject) subjects.push(subject);
  }
  const all = await examine(subjects, survey);
  const data = all.flatMap((found) => [...found.data.keys()]);
  for (const folder of input.moving) data.push((await survey.disk.resolve(folder)).path);
  const needs = needsOf(all, await readPackagesOf(all), data);
  // In other groups, the resources or the administrator create the containers.
  if (!input.resources.some(({ type }) => type.endsWith(":service-data"))) delete needs.containers;
  const known = all
    .filter(({ gaps }) => !gaps.some(({ kind }) => kind === "list-incomplete" || kind === "packages-unknown"))
    .map(({ subject }) => subject.resource);
  const mountPoints = input.resources.flatMap(({ type, parameters: { directory, fstype } }) =>
    type.endsWith(":Filesystem") && directory && fstype !== "none" ? directory : [],
  );
  return {
    needs,
    risks: input.checksData
      ? [
          ...(await dataLeft(all, survey.disk, input.moving, mountPoints)),
          ...(needs.containers ? await dataInContainers(all, context.remainingMs() / 2) : []),
          ...(await durabilityRisks(all)),
        ]
      : [],
    unknown: resources.filter((resource) => !known.includes(resource)).map(({ name }) => name),
  };
};
