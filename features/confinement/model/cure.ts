import { isGeneral } from "@/features/confinement/model/file-types";
import { type Service, services } from "@/features/confinement/model/services";
import type { Cure, Denial } from "@/features/confinement/protocol";
import { phrase } from "@/protocol/phrase";
import { sh } from "@/protocol/shell-line";

const WRITING = ["write", "append", "create", "add_name", "remove_name", "unlink", "rename", "setattr"];
const UNASSIGNED_PORT = /^((un|hi_)?reserved_|ephemeral_)?port_t$/;
const DATABASE_PORTS = ["mysqld_port_t", "postgresql_port_t"];
/** A path is users' text. Only one without patterns, quotes or control characters goes into a rule or a command. */
const PLAIN_PATH = /^\/[\p{L}\p{N}_ ./+-]*$/u;
const PLACEHOLDER = "FOLDER";

export const isOfFile = ({ kind }: Denial): boolean => /^(dir|(lnk_|sock_|fifo_)?file)$/.test(kind);

/** The narrowest change that allows what was denied. It never switches a protection off. */
export function cureOf(denial: Denial): Cure {
  if (denial.module === "AppArmor") return profileCure(denial);
  const service = services.find(({ domain }) => domain === denial.subject);
  const known = isOfFile(denial) ? labelCure(denial, service) : service && portCure(denial, service);
  return known ?? { advice: phrase("cure.ask-policy"), lines: [] };
}

function portCure({ permissions, port, kind, type }: Denial, service: Service): Cure | undefined {
  if (permissions.includes("name_connect")) {
    const isWebToDatabase = service.domain === "httpd_t" && DATABASE_PORTS.includes(type ?? "");
    return booleanCure(isWebToDatabase ? "httpd_can_network_connect_db" : service.connectsWith);
  }
  if (!permissions.includes("name_bind") || port === null || type === service.portType) return undefined;
  if (!service.portType) return booleanCure(service.listensWith);
  const isFree = UNASSIGNED_PORT.test(type ?? "");
  const protocol = kind.replace("_socket", "");
  return {
    advice: phrase(isFree ? "cure.port" : "cure.port-of-other"),
    lines: [sh`semanage port ${isFree ? "-a" : "-m"} -t ${service.portType} -p ${protocol} ${String(port)}`],
  };
}

const booleanCure = (name?: string): Cure | undefined =>
  name ? { advice: phrase("cure.boolean"), lines: [sh`setsebool -P ${name} on`] } : undefined;

function labelCure({ type, path, mountPoint, permissions }: Denial, service?: Service): Cure | undefined {
  const { dataType, writableType } = service ?? {};
  const writes = permissions.some((permission) => WRITING.includes(permission));
  // Never the whole disk: a web server must not be able to change its own pages.
  if (writes && writableType && (type === dataType || isGeneral(type)))
    return { advice: phrase("cure.label-writable"), lines: labelLines(writableType, PLACEHOLDER) };
  if (dataType && isGeneral(type))
    return mountPoint && PLAIN_PATH.test(mountPoint)
      ? { advice: phrase("cure.label-disk"), lines: labelLines(dataType, mountPoint) }
      : { advice: phrase("cure.label-folder"), lines: labelLines(dataType, PLACEHOLDER) };
  if (type === dataType) return undefined;
  // The file may be another service's secret, so nothing here goes beyond what the policy says about its place.
  return {
    advice: phrase("cure.restore"),
    lines: [sh`restorecon -v ${path && PLAIN_PATH.test(path) ? path : "FILE"}`],
  };
}

/** Commands that label a cluster disk. Without a rule, restorecon would give a service's data a general type. */
export function diskLabelLines(type: string | null, mountPoint: string): string[] {
  const folder = PLAIN_PATH.test(mountPoint) ? mountPoint : PLACEHOLDER;
  return type ? labelLines(type, folder) : [sh`restorecon -R ${folder}`];
}

function labelLines(type: string, folder: string): string[] {
  const pattern = `${folder.replace(/\/$/, "").replace(/[.+]/g, "\\$&").replaceAll(" ", "\\s")}(/.*)?`;
  return [sh`semanage fcontext -a -t ${type} ${pattern}`, sh`restorecon -R ${folder}`];
}

function profileCure(denial: Denial): Cure {
  const rule = ruleFor(denial);
  return { advice: phrase(rule ? "cure.profile-rule" : "cure.profile"), lines: rule ? [rule] : [] };
}

function ruleFor({ kind, path, permissions }: Denial): string | null {
  if (kind === "capability") return `capability ${permissions.join(" ")},`;
  // The log has letters for creating and deleting, which rules lack. A rule for executing needs a choice of the next profile.
  const modes = [...new Set(permissions.join("").replace(/[acd]/g, "w"))].join("");
  return kind === "file" && path && PLAIN_PATH.test(path) && /^[rwklm]+$/.test(modes)
    ? `"${path}" ${modes},`
    : null;
}
