import {
  type ApplicationDraft,
  type ApplicationSite,
  askedCheck,
  chosenDisk,
  mountPointOf,
} from "@/features/application-templates/model/application-draft";
import { applicationPlan, plannedGroups } from "@/features/application-templates/model/application-plan";
import { hostNameOf } from "@/features/application-templates/model/host-name";
import { templateOf } from "@/features/application-templates/templates/all";
import { ipAddressSchema, objectNameSchema, textSchema } from "@/protocol/names";
import { claimKey, claimsOf, type ResourceClaim } from "@/protocol/resource-claims";
import { addressForm, isHostAddress } from "@/protocol/subnet";
import { isInDirectory } from "@/protocol/unmounted-data";

export interface ApplicationFault {
  what:
    | "name"
    | "taken"
    | "address"
    | "sameAddress"
    | "needsIpv4"
    | "notOfNetwork"
    | "inUse"
    | "service"
    | "port"
    | "hostName"
    | "data"
    | "device"
    | "directory"
    | "needsDisk"
    | "notOnDisk";
  /** The group or node that uses the same already. */
  by?: string;
  value?: string;
}
export type ApplicationFaults = Partial<Record<keyof ApplicationDraft, ApplicationFault>>;

const isText = (text: string) => text.trim() !== "" && textSchema.safeParse(text).success;
const isPath = (path: string) => isText(path) && /^\/[^\n]+$/.test(path.trim());
const isPort = (port: string) => /^[1-9]\d{0,4}$/.test(port) && Number(port) <= 65_535;

/** What is wrong, field by field; empty when it can be made. */
export function applicationFaults(draft: ApplicationDraft, site: ApplicationSite): ApplicationFaults {
  const template = templateOf(draft.template, draft.system);
  const [part] = template.parts;
  const faults: ApplicationFaults = {};
  const plan = applicationPlan(draft, site);
  const groups = plannedGroups(plan);
  const members = groups.flatMap(({ resources }) => resources);
  const created = [...groups.filter(({ name }) => name !== plan.joins?.group), ...members];
  const own = draft.name === plan.joins?.group ? [] : [draft.name];
  const names = draft.name === "" ? [] : [...own, ...created.map(({ name }) => name)];
  if (!objectNameSchema.safeParse(draft.name).success || names.some((name) => name.length > 63))
    faults.name = { what: "name" };
  else if (names.some((name) => site.names.includes(name))) faults.name = { what: "taken" };
  Object.assign(faults, addressFaults(draft, site));
  if (part?.type === null && !/^systemd:\S+$/.test(draft.service)) faults.service = { what: "service" };
  if (askedCheck(template) && draft.port !== "" && !isPort(draft.port)) faults.port = { what: "port" };
  if (draft.hostName.trim() !== "" && !hostNameOf(draft.hostName)) faults.hostName = { what: "hostName" };
  if (draft.data === "" || (draft.data === "group" && !chosenDisk(draft, site)))
    faults.data = { what: "data" };
  else if (template.data?.isFixed && mountPointOf(draft, site) !== template.data.mountPoint)
    faults.data = { what: "needsDisk", value: template.data.mountPoint };
  if (draft.data === "disk" && !isText(draft.device)) faults.device = { what: "device" };
  if ((draft.data === "disk" || draft.share !== "") && !isPath(draft.directory))
    faults.directory = { what: "directory" };
  // Those of the application's own parameters are in `parameterFaults`.
  for (const { type, parameters } of members)
    for (const claim of type === part?.type && type.startsWith("ocf:") ? [] : claimsOf(type, parameters)) {
      const by = site.inUse.get(claimKey(claim));
      const field = claim.what === "service" && part?.type ? "template" : fieldOf[claim.what];
      if (by !== undefined && field) faults[field] ??= { what: "inUse", by, value: claim.value };
    }
  return faults;
}

function addressFaults(draft: ApplicationDraft, { subnet, inUse }: ApplicationSite): ApplicationFaults {
  const { ownAddress, guestAddress, pair, isIpv4Only } = templateOf(draft.template, draft.system);
  const faultOf = (address: string): ApplicationFault | undefined => {
    if (address === "" && ownAddress) return undefined;
    if (draft.network === "" || !ipAddressSchema.safeParse(address).success) return { what: "address" };
    if (isIpv4Only && address.includes(":")) return { what: "needsIpv4" };
    if (!guestAddress && subnet !== "" && !isHostAddress(address, subnet))
      return { what: "notOfNetwork", value: subnet };
    const value = addressForm(address);
    const by = inUse.get(claimKey({ what: "address", value }));
    return by === undefined ? undefined : { what: "inUse", by, value };
  };
  const isSame = addressForm(draft.secondAddress) === addressForm(draft.address);
  const address = faultOf(draft.address);
  const secondAddress =
    pair && (faultOf(draft.secondAddress) ?? (isSame && ({ what: "sameAddress" } as const)));
  return { ...(address && { address }), ...(secondAddress && { secondAddress }) };
}

/** The wizard's field for each kind of claim. */
const fieldOf: Partial<Record<ResourceClaim["what"], keyof ApplicationDraft>> = {
  service: "service",
  device: "device",
  directory: "directory",
};

/** What is wrong with the parameters of the first part, except what its agent's metadata says. */
export function parameterFaults(
  draft: ApplicationDraft,
  site: ApplicationSite,
): Record<string, ApplicationFault> {
  const { data, parts } = templateOf(draft.template, draft.system);
  const faults: Record<string, ApplicationFault> = {};
  const mountPoint = mountPointOf(draft, site);
  const place = (draft.parameters[data?.parameter ?? ""] ?? "").trim();
  // An NFS share may have several directories.
  const isElsewhere = place !== "" && place.split(/\s+/).some((path) => !isInDirectory(path, mountPoint));
  if (data?.parameter && mountPoint.startsWith("/") && isElsewhere)
    faults[data.parameter] = { what: "notOnDisk", value: mountPoint };
  for (const claim of claimsOf(parts[0]?.type ?? "", draft.parameters)) {
    const by = site.inUse.get(claimKey(claim));
    if (by !== undefined && claim.parameter)
      faults[claim.parameter] = { what: "inUse", by, value: claim.value };
  }
  return faults;
}
