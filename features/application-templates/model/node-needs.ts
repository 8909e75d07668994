import {
  type ApplicationDraft,
  type ApplicationSite,
  groupDrafts,
  mountPointOf,
  portOf,
} from "@/features/application-templates/model/application-draft";
import type { NodeNeeds } from "@/features/application-templates/protocol";
import { templateOf } from "@/features/application-templates/templates/all";
import { mountPrograms, sharePrograms } from "@/features/application-templates/templates/packages";
import type { Parameters } from "@/features/application-templates/templates/template";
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
    ...(mountPoint && { disk: { mountPoint, setting: template.data?.setting } }),
    ...(template.parts[0]?.liveMigration && migratesAsRoot(draft.parameters) && { rootSsh: true }),
  };
}

/** Whether libvirt connects with SSH as root to the other node's name. Other ways are not checked. */
const migratesAsRoot = (parameters: Parameters): boolean =>
  parameters.migration_transport === "ssh" &&
  !(parameters.migration_user || parameters.migration_network_suffix || parameters.remoteuri);
