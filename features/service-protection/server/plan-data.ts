import type { FoundService } from "@/features/service-discovery/protocol";
import { outermost } from "@/features/service-protection/model/related-services";
import { lackOfSpace, MIB } from "@/features/service-protection/model/space";
import { SURVEY_SECONDS, type Survey } from "@/features/service-protection/protocol";
import type { Planning } from "@/features/service-protection/server/planning";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { isInDirectory } from "@/protocol/unmounted-data";

/** A link to these places does not lead to data. */
const OF_THE_SYSTEM =
  "/bin /dev /etc /lib /lib64 /proc /run /sbin /sys /tmp /usr/bin /usr/lib /usr/lib64 /usr/sbin /usr/share /var/cache /var/log /var/run".split(
    " ",
  );
/** The last copy reads all names with `find`, with rsync on both sides, and with `find` again. */
const SCANS = 4;
/** Assumed. rsync reads a changed file and its copy whole. */
const COMPARED_PER_SECOND = 100 * MIB;

export type SurveyedFolder = Survey & { folder: string };

export interface DataSize {
  bytes: number;
  /** 0: unknown. */
  files: number;
  /** Folders whose size is unknown. */
  unmeasured: string[];
}

export function surveyFolders(
  { hub }: Pick<Planning, "hub">,
  serverId: string,
  services: readonly FoundService[],
  folders: readonly string[],
): Promise<SurveyedFolder[]> {
  const known = services.flatMap(({ data, needs }) => [
    ...[...data, ...needs.files].map(({ path }) => path),
    ...(needs.emptyFolders ?? []),
  ]);
  const ofContainers = services.flatMap(({ container, data }) => (container ? data : []));
  return Promise.all(
    folders.map(async (folder) => {
      // A container's links mean paths in the container.
      const covered = ofContainers.some(({ path }) => isInDirectory(path, folder))
        ? ["/"]
        : [...folders, ...OF_THE_SYSTEM, ...known];
      const deadline = { deadlineSeconds: 2 * SURVEY_SECONDS };
      return { folder, ...(await hub.runTask(serverId, "service.survey", { folder, covered }, deadline)) };
    }),
  );
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

/** Without surveys, it takes the sizes from the discovery. The copy measures all folders again before it begins. */
export function dataSize(
  services: readonly FoundService[],
  folders: readonly string[],
  surveys: readonly SurveyedFolder[],
): DataSize {
  const sizes = new Map(services.flatMap(({ data }) => data).map(({ path, bytes }) => [path, bytes]));
  const isMeasured = (folder: string) =>
    surveys.find((each) => each.folder === folder)?.isComplete ?? typeof sizes.get(folder) === "number";
  for (const { folder, bytes } of surveys) sizes.set(folder, Math.max(bytes, sizes.get(folder) ?? 0));
  const moved = outermost(
    [...sizes.keys()].filter((path) => folders.some((folder) => isInDirectory(path, folder))),
  );
  return {
    bytes: sum(moved.map((path) => sizes.get(path) ?? 0)),
    files: sum(surveys.map(({ files }) => files)),
    unmeasured: folders.filter((folder) => !isMeasured(folder)),
  };
}

export const estimateLastCopy = (surveys: readonly Survey[]): number =>
  Math.ceil(sum(surveys.map(({ seconds, busyBytes }) => SCANS * seconds + busyBytes / COMPARED_PER_SECOND)));

/** `storeBytes`: what the new store takes of this node's file systems. It is assumed to lie on each one that has room for it. */
export function dataWarnings(surveys: readonly SurveyedFolder[], node: string, storeBytes: number): Phrase[] {
  const lack = surveys
    .map(({ device, freeBytes }) =>
      lackOfSpace(
        sum(surveys.filter((each) => each.device === device).map(({ bytes }) => bytes)),
        freeBytes < storeBytes ? freeBytes : freeBytes - storeBytes,
      ),
    )
    .find(Boolean);
  return [
    ...surveys.flatMap(({ folder, isComplete, outwardLinks }) => [
      ...outwardLinks.map((each) => phrase("protection.link-left", each)),
      ...(isComplete ? [] : [phrase("protection.not-surveyed", { folder })]),
    ]),
    ...(lack ? [phrase("protection.no-room-to-return", { node, neededMib: lack.neededMib })] : []),
  ];
}
