import { type TemplateId, templateOf } from "@/features/application-templates/templates/all";
import { type System, systemOf } from "@/features/application-templates/templates/system";
import type { NetworkCheck, Parameters, Template } from "@/features/application-templates/templates/template";
import { claimKey, claimsOf } from "@/protocol/resource-claims";

/** `copied`: by the application itself. `group`: on the disk of a group that exists, which the application joins. */
export const dataPlaces = ["nowhere", "copied", "disk", "group"] as const;
export type DataPlace = (typeof dataPlaces)[number];

export interface ApplicationDraft {
  template: TemplateId;
  /** Of the nodes. */
  system: System;
  /** Of the group; its resources are named after it. */
  name: string;
  /** A network of the cluster where clients are, and a free address on it. */
  network: string;
  address: string;
  /** Of the second application of a pair. */
  secondAddress: string;
  /** For a farm: the group with its database, and the source of its NFS share. Empty: none. */
  database: string;
  share: string;
  /** `systemd:…`, where the template leaves it open. */
  service: string;
  /** Of the template's first part. */
  parameters: Parameters;
  /** Where the application is asked whether it answers; empty: it is not. */
  port: string;
  /** Of the web site that is asked, as entered; empty: the server's default site. */
  hostName: string;
  data: DataPlace | "";
  /** The group whose disk has the data. */
  diskGroup: string;
  device: string;
  directory: string;
  fileSystem: string;
  preferredOwners: string[];
  /** The application runs on every node, if it can. */
  isEverywhere: boolean;
}

/** Answers that have a default. */
type WithDefault = "parameters" | "port" | "data" | "directory";
/** What was entered; null: the default holds. */
export type Entered = {
  [Field in Exclude<keyof ApplicationDraft, "system">]:
    | ApplicationDraft[Field]
    | (Field extends WithDefault ? null : never);
};

const noAnswers = {
  service: "",
  secondAddress: "",
  database: "",
  share: "",
  hostName: "",
  parameters: null,
  port: null,
  data: null,
  directory: null,
} as const;
export const nothingEntered: Entered = {
  template: "nginx",
  name: "",
  network: "",
  address: "",
  preferredOwners: [],
  diskGroup: "",
  device: "",
  fileSystem: "ext4",
  isEverywhere: true,
  ...noAnswers,
};

/** Another template: what was answered about the previous one no longer applies. */
export const withTemplate = (entered: Entered, template: TemplateId): Entered =>
  template === entered.template ? entered : { ...entered, ...noAnswers, template };

/** A disk that a group mounts. */
export interface GroupDisk {
  group: string;
  /** The resource that mounts it. */
  resource: string;
  directory: string;
  isReplicated: boolean;
}

/** What is already in the cluster. */
export interface ApplicationSite {
  /** Names of groups and resources. */
  names: readonly string[];
  /** Of the chosen network. */
  subnet: string;
  /** What groups and nodes use already (`claimKey`) → which one. */
  inUse: ReadonlyMap<string, string>;
  disks: readonly GroupDisk[];
  /** NFS shares of groups, with what clients mount: `192.0.2.60:/srv/nfs`. */
  shares: readonly { group: string; source: string }[];
}

/** The answers with defaults where nothing was entered. */
export function draftOf(
  entered: Entered,
  site: Pick<ApplicationSite, "inUse"> & Partial<Pick<ApplicationSite, "disks">>,
  system: System = systemOf(),
): ApplicationDraft {
  const template = templateOf(entered.template, system);
  const check = askedCheck(template);
  // The name of a group that has a disk means that the application joins it.
  const joins =
    template.data && entered.data === null && site.disks?.some(({ group }) => group === entered.name);
  return {
    ...entered,
    system,
    parameters: entered.parameters ?? usualParameters(template, entered.name, site),
    port: entered.port ?? String(check?.port ?? ""),
    data: entered.data ?? (template.data && !template.data.isOptional ? "" : "nowhere"),
    directory: entered.directory ?? (template.data ?? template.farm)?.mountPoint ?? "",
    ...(joins && { data: "group", diskGroup: entered.name }),
  };
}

function usualParameters(
  { parts: [part], beside }: Template,
  name: string,
  { inUse }: Pick<ApplicationSite, "inUse">,
): Parameters {
  const usual = part?.parameters ?? {};
  const isTaken = claimsOf(part?.type ?? "", usual).some((claim) => inUse.has(claimKey(claim)));
  return isTaken && beside && name !== "" ? { ...usual, ...beside(name.toLowerCase()) } : usual;
}

/** A second instance beside the usual one listens at its group's address, which only one node has. */
export function canRunEverywhere({ template, system, data, parameters }: ApplicationDraft): boolean {
  const { canRunEverywhere: isAble, parts } = templateOf(template, system);
  const isUsual = parts[0]?.parameters?.configfile === parameters.configfile;
  return isAble === true && data === "nowhere" && isUsual;
}

/** Whether its parts run on every node, and only its address moves. */
export const runsEverywhere = (draft: ApplicationDraft): boolean =>
  templateOf(draft.template, draft.system).farm !== undefined ||
  (draft.isEverywhere && canRunEverywhere(draft));

/** The check whose port the wizard asks for; null: the port is known otherwise, or there are several. */
export function askedCheck({ checks, pair }: Template): NetworkCheck | null {
  const [check, ...others] = checks;
  if (!check || "command" in check) return null;
  return !check.portParameter && others.length === 0 && !pair ? check : null;
}

/** The port of a check; null: nothing is asked. */
export function portOf(draft: ApplicationDraft, check: NetworkCheck): number | null {
  const template = templateOf(draft.template, draft.system);
  if (askedCheck(template)) return draft.port === "" ? null : Number(draft.port);
  const entered = check.portParameter && draft.parameters[check.portParameter];
  return entered ? Number(entered) : check.port;
}

/** The disk of another group that was chosen for the data. */
export const chosenDisk = ({ data, diskGroup }: ApplicationDraft, { disks }: ApplicationSite) =>
  data === "group" ? disks.find(({ group }) => group === diskGroup) : undefined;

/** Where the data's disk is mounted; empty: there is none. */
export const mountPointOf = (draft: ApplicationDraft, site: ApplicationSite): string =>
  draft.data === "disk" ? draft.directory.trim() : (chosenDisk(draft, site)?.directory ?? "");

/** One draft for each group: two for a pair, of which the second has its template's defaults. */
export function groupDrafts(draft: ApplicationDraft): [ApplicationDraft, ApplicationDraft?] {
  const { pair } = templateOf(draft.template, draft.system);
  if (!pair) return [draft];
  const named = (id: TemplateId) => `${draft.name}-${templateOf(id).name.en}`;
  const { network, secondAddress: address, preferredOwners } = draft;
  const second = {
    ...nothingEntered,
    template: pair.second,
    name: named(pair.second),
    network,
    address,
    preferredOwners,
    isEverywhere: false,
  };
  const usual = draftOf(second, { inUse: new Map() }, draft.system);
  const parameters = {
    ...usual.parameters,
    ...templateOf(pair.second, draft.system).atOwnAddress?.(address),
  };
  return [
    { ...draft, name: named(pair.first) },
    { ...usual, parameters },
  ];
}
