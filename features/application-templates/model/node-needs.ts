import {
  type ApplicationDraft,
  type ApplicationSite,
  chosenDisk,
  groupDrafts,
  mountPointOf,
  portOf,
} from "@/features/application-templates/model/application-draft";
import type { NodeNeeds } from "@/features/application-templates/protocol";
import { templateOf } from "@/features/application-templates/templates/all";
import { mountPrograms, sharePrograms } from "@/features/application-templates/templates/packages";
import type { Parameters } from "@/features/application-templates/templates/template";
import { type DataCopy, dataCopySchema, listenSettingSchema } from "@/features/cures/protocol";
import { isInDirectory } from "@/protocol/unmounted-data";

const unitsIn = (units: Readonly<Record<string, string>> = {}) =>
  Object.entries(units).map(([unit, name]) => ({ unit, package: name }));

/** What the nodes need for an application. Files on its disk are left out: they are there once it is mounted. */
export function nodeNeeds(draft: ApplicationDraft, site: ApplicationSite): NodeNeeds {
  const { pair } = templateOf(draft.template, draft.system);
  const [first, second] = groupDrafts(draft);
  const needs = groupNeeds(first, site);
  if (!pair || !second) return needs;
  const more = groupNeeds(second, site);
  return {
    ...needs,
    listens: undefined,
    started: [...needs.started, ...more.started],
    programs: [...needs.programs, ...more.programs],
    sameFiles: [...needs.sameFiles, ...more.sameFiles],
    bindings: [
      { server: pair.first, address: first.address },
      { server: pair.second, address: second.address },
    ],
  };
}

function groupNeeds(draft: ApplicationDraft, site: ApplicationSite): NodeNeeds {
  const template = templateOf(draft.template, draft.system);
  const mountPoint = mountPointOf(draft, site);
  const named = (files: readonly string[] = []) =>
    files
      .flatMap((file) => (file.startsWith("/") ? file : (draft.parameters[file] ?? "").trim().split(/\s+/)))
      .filter((path) => path.startsWith("/") && !(mountPoint && isInDirectory(path, mountPoint)));
  const checks = template.checks.flatMap((check) => {
    const port = "command" in check ? check.port : portOf(draft, check);
    if (port === null || template.guestAddress) return [];
    return [{ isServed: "everywhere" in check, port, protocol: check.protocol ?? ("tcp" as const) }];
  });
  const ports = (served: boolean) =>
    checks.filter(({ isServed }) => isServed === served).map(({ port, protocol }) => ({ port, protocol }));
  // The resource agent would notice a missing device only at its start.
  const device = draft.device.trim();
  const unit = draft.service.replace(/^systemd:/, "");
  return {
    started: [...unitsIn(template.started), ...(unit ? [{ unit, package: null }] : [])],
    running: unitsIn(template.running),
    programs: Object.entries({
      ...template.programs,
      ...((draft.data === "disk" || draft.share !== "") && mountPrograms),
      ...(draft.share !== "" && sharePrograms(draft.system)),
    }).map(([path, name]) => ({ path, package: name })),
    address: draft.address || null,
    freePorts: ports(false),
    servedPorts: ports(true),
    paths: [...named(template.paths), ...(draft.data === "disk" && device.startsWith("/") ? [device] : [])],
    sameFiles: named(template.sameFiles),
    listens: listenSettingSchema.safeParse({
      program: template.listens,
      file: named(template.sameFiles)[0],
      port: checks[0]?.port,
    }).data,
    dataCopy: dataCopyOf(draft, site),
    ...(mountPoint && { disk: { mountPoint, setting: template.data?.setting } }),
    ...(template.parts[0]?.liveMigration && migratesAsRoot(draft.parameters) && { rootSsh: true }),
  };
}

/** From where the package keeps its data to where the application will look for it. */
function dataCopyOf(draft: ApplicationDraft, site: ApplicationSite): DataCopy | undefined {
  const { data, parts, started = {}, follow } = templateOf(draft.template, draft.system);
  const disk = chosenDisk(draft, site);
  if (!disk || !data?.mountPoint || data.isFixed) return undefined;
  const copy = (from: string | undefined, to: string) =>
    dataCopySchema.safeParse({
      disk: disk.resource,
      from,
      to: to.replace(/\/+$/, ""),
      units: Object.keys(started),
    }).data;
  const { parameter, mountPoint: usual, setting } = data;
  if (!parameter) {
    if (isInDirectory(usual, disk.directory)) return copy(usual, usual);
    // Its configuration may name any folder of the disk.
    return setting ? undefined : copy(usual, disk.directory);
  }
  const to = (draft.parameters[parameter] ?? "").trim().replace(/\/+$/, "");
  if (/\s/.test(to) || !isInDirectory(to, disk.directory)) return undefined;
  const packaged = { ...draft.parameters, [parameter]: parts[0]?.parameters?.[parameter] ?? "" };
  return copy(isInDirectory(to, usual) ? to : (follow?.(packaged) ?? packaged)[parameter], to);
}

/** Whether libvirt connects with SSH as root to the other node's name. Other ways are not checked. */
const migratesAsRoot = (parameters: Parameters): boolean =>
  parameters.migration_transport === "ssh" &&
  !(parameters.migration_user || parameters.migration_network_suffix || parameters.remoteuri);
