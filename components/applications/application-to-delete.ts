import { type Application, applicationWith } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";

/** The application that must be deleted in place of this group or resource; null: it can be deleted by itself. */
export function applicationToDelete(
  { applications, resources }: Pick<ClusterState, "applications" | "resources">,
  { kind, name }: { kind: "group" | "resource"; name: string },
): Application | null {
  const application = applicationWith(applications, kind === "group" ? name : (resources[name]?.group ?? ""));
  if (!application || application.kinds.length === 0) return null;
  const isMain = kind === "group" && name === application.name;
  // A feature that only adds a resource to a group, such as a folder, is removed with that resource.
  const isEssential = application.groups.length > 1 && application.essentials.includes(name);
  const hasData =
    kind === "group" && application.dataSets.some(({ resource }) => resources[resource]?.group === name);
  return isMain || isEssential || hasData ? application : null;
}
