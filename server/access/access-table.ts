import type { EndpointName } from "@/protocol/api";
import type { browserToConsole, consoleToBrowser } from "@/protocol/browser-messages";
import type { Definition } from "@/protocol/definition";
import type { OperationType, RequestOf } from "@/protocol/operation";
import type { Need, Role } from "@/protocol/role-order";
import type { Dangers } from "@/server/access/dangers";
import { allOutcomes, byOutcome, editsLink, endsLink, restoresFencingOff } from "@/server/access/outcomes";

/**
 * What an endpoint needs. A role `on`:
 * - `console`: for everything; `cluster`: on the cluster that `{id}` of its path names;
 * - `server`: on the cluster that the server `{id}` is in, for everything when it is in none;
 * - `operation`: on the cluster that the operation `{id}` was about;
 * - `queried`: on the cluster that the query names, for everything when it names none;
 * - `person`: none when `{id}` is the one who asks.
 * `confirmed`: it takes the password again besides. What no program may is marked `inPerson` in protocol/api.ts.
 */
export type Rule =
  | "anyone" // without a session
  | "signed-in" // with any session: answers only about the one who asks, or only what that one may see
  | "confirmed" // with any session, and the password given again
  | "by-request" // decided in the handler, by what the body asks for
  | {
      role: Role;
      on: "console" | "cluster" | "server" | "operation" | "queried" | "person";
      confirmed?: true;
    };

const viewer = { role: "viewer", on: "cluster" } as const;
const operator = { role: "operator", on: "cluster" } as const;
const administrator = { role: "administrator", on: "cluster" } as const;
const ofAll = { role: "administrator", on: "console" } as const;
const owner = { role: "owner", on: "console" } as const;
/** Who sits down at an owner's open window gives nobody rights, and nobody a way in. */
const confirmedOwner = { ...owner, confirmed: true } as const;

/** Every endpoint of protocol/api.ts: this does not compile while one is missing. */
export const endpointRules: Readonly<Record<EndpointName, Rule>> = {
  health: "anyone",
  readInvitation: "anyone",
  acceptInvitation: "anyone",

  whoAmI: "signed-in",
  getState: "signed-in",
  confirmPassword: "signed-in",
  changePassword: "signed-in",

  requestOperation: "by-request",
  judgeOperation: "by-request",
  checkAddress: "by-request",
  listOperations: { role: "viewer", on: "queried" },
  getOperation: { role: "viewer", on: "operation" },
  // Besides, who approves or refuses has the role that the operation takes, and who withdraws asked for it (server/approvals).
  approveOperation: { role: "viewer", on: "operation", confirmed: true },
  refuseOperation: { role: "viewer", on: "operation", confirmed: true },
  withdrawOperation: { role: "viewer", on: "operation" },
  listDangers: "signed-in",
  setEmergencies: confirmedOwner,
  // Also requires the role that its approval would have needed (server/approvals).
  acknowledgeEmergency: { role: "viewer", on: "operation", confirmed: true },
  // Also requires the role for the operation itself (server/operations/engine/cancel-handler.ts).
  cancelOperation: { role: "viewer", on: "operation" },

  createJoinToken: ofAll,
  listJoinTokens: ofAll,
  revokeJoinToken: ofAll,
  forgetServer: ofAll,
  identifyInstance: ofAll,
  compileDraft: ofAll,
  previewAdoption: ofAll,

  listNotificationChannels: ofAll,
  createNotificationChannel: ofAll,
  changeNotificationChannel: ofAll,
  removeNotificationChannel: ofAll,
  testNotificationChannel: ofAll,
  listNotificationDeliveries: ofAll,

  getBackups: ofAll,
  startBackup: ofAll,
  // Whoever has a backup controls the console and its servers, so only owners get one, or say where backups go.
  changeBackupPlan: confirmedOwner,
  downloadBackup: confirmedOwner,

  getRetention: ofAll,
  previewRetention: owner,
  changeRetention: confirmedOwner,

  listFenceTypes: { role: "viewer", on: "server" },
  describeFenceType: { role: "viewer", on: "server" },
  listResourceTypes: viewer,
  describeResourceType: viewer,
  simulate: viewer,
  explain: viewer,
  getDefinition: viewer,
  exportDefinition: viewer,
  listRevisions: viewer,
  changesSinceRevision: viewer,
  getClusterSecurity: viewer,
  getGroupProperties: viewer,
  getClusterProperties: viewer,
  getNodeProperties: viewer,
  getFenceDevice: viewer,
  getNetworkProperties: viewer,
  describeClusterOptions: viewer,
  getResourceProperties: viewer,
  getDependencies: viewer,
  getDeletion: viewer,
  listConfigurationElements: viewer,
  getConfigurationElement: viewer,
  // These run programs on the nodes over what the caller wrote.
  validateResource: administrator,
  checkApplication: administrator,
  planProtection: administrator,
  planProtectedPair: ofAll,
  checkDatabase: administrator,
  previewCure: { role: "administrator", on: "server" },
  previewChange: administrator,
  previewImport: administrator,

  listEvents: { role: "viewer", on: "queried" },
  listHistory: viewer,
  exportHistory: viewer,
  getStateAt: viewer,
  getTimeline: viewer,
  listIncidents: viewer,
  listPastClusters: "signed-in",
  getPastCluster: viewer,

  listDrills: viewer,
  getDrill: viewer,
  listDrillSchedules: viewer,
  checkDrill: operator,
  // This has the package manager of every node read its sources.
  checkUpdates: administrator,
  getUpdateWindow: viewer,
  setUpdateWindow: administrator,
  removeUpdateWindow: administrator,
  listMaintenanceWindows: viewer,
  addMaintenanceWindow: operator,
  endMaintenanceWindow: operator,
  getAvailability: viewer,
  setServiceCheck: administrator,
  getNodePerformance: viewer,
  getPriorities: viewer,
  getMutualStandby: viewer,
  listGroupRules: viewer,
  listRuleConflicts: viewer,
  listScheduledMoves: viewer,
  scheduleMove: operator,
  removeScheduledMove: operator,
  previewCommands: operator,
  getOperationCommands: { role: "viewer", on: "operation" },
  scheduleDrill: operator,
  removeDrillSchedule: operator,

  acknowledgeAttention: operator,
  withdrawAcknowledgement: operator,

  // Only what the caller may see, as getState.
  readMetrics: "signed-in",

  // Masking removes known and common forms of secrets, but logs may hold other data about a service's clients.
  readLogs: operator,
  exportLogs: operator,
  checkServiceConfiguration: operator,
  // One file with everything about the cluster, meant to be sent to others.
  downloadSupportBundle: administrator,

  // The answers list users' files. That takes at least an operator, as logs do, so the live state has no such list.
  readCopies: administrator,
  findDiskSpace: administrator,
  readDiskRoom: administrator,
  readNewestSiteFiles: administrator,
  compareFolder: operator,
  getStandbyCheck: operator,
  previewStandbyCopy: operator,
  listFolderVersions: operator,
  listDenials: operator,
  listServerServices: { role: "administrator", on: "server" },
  // The contents of users' files. An administrator can already run any program on the nodes.
  listSnapshotFiles: administrator,
  downloadSnapshotFile: administrator,
  listFarms: viewer,
  checkFarm: administrator,
  listPorts: viewer,
  previewPorts: administrator,
  previewNodePorts: ofAll,
  listFailoverCosts: viewer,
  getSpeedProposals: viewer,

  listAudit: owner,
  exportAudit: owner,
  verifyAudit: owner,

  listPeople: owner,
  changeRights: confirmedOwner,
  disablePerson: confirmedOwner,
  createPasswordLink: confirmedOwner,
  removeSecondFactor: confirmedOwner,
  listSessions: { role: "owner", on: "person" },
  endSession: { role: "owner", on: "person" },
  unlinkProvider: { role: "owner", on: "person", confirmed: true },
  listApiTokens: "signed-in",
  createApiToken: "confirmed",
  createServiceToken: confirmedOwner,
  revokeApiToken: "signed-in",
  listInvitations: owner,
  createInvitation: confirmedOwner,
  withdrawInvitation: owner,
  getDirectory: owner,
  checkDirectory: owner,
  testDirectory: confirmedOwner,
  changeDirectory: confirmedOwner,
  removeDirectory: confirmedOwner,
};

export interface OperationRule<T extends OperationType> extends Need {
  /** It takes the role for everything all the same, as it reaches beyond the cluster. */
  beyond?: (request: RequestOf<T>, definition: Definition) => boolean;
  /** With any of these, it needs the password, a reason and, where the cluster requires it, a second person. */
  dangerous?: Dangers<T>;
}

const onCluster = (role: Role): Need => ({ role, on: "cluster" });
const definer = onCluster("administrator");
const always = () => true;
const abandons = ({ abandonData }: { abandonData?: boolean }) => abandonData === true;

/** Every type of operation: this does not compile while one is missing. */
export const operationRules: { readonly [T in OperationType]: OperationRule<T> } = {
  // These take servers that are in no cluster, or in any.
  "configuration.analyse": ofAll,
  "packages.install": ofAll,
  "agents.update": ofAll,
  "cluster.create": ofAll,
  "service.protect-on-new-pair": ofAll,
  "cluster.adopt": ofAll,
  "cluster.add-node": ofAll,
  "node.replace-server": { ...ofAll, dangerous: { "replace-server": always, "abandon-data": abandons } },
  "fencing.check": ofAll,
  // The nodes get everything that a backup contains.
  "cluster.move-console": { ...owner, dangerous: { "move-console": always } },

  "drill.run": operator,

  "cluster.resume-create": definer,
  "cluster.undo-create": definer,
  "cluster.release": definer,
  "cluster.destroy": {
    ...definer,
    beyond: (_, definition) => endsLink(definition),
    dangerous: { "destroy-cluster": always },
  },
  // By who may do what it holds back; taking it away waits for approval itself.
  "cluster.approval": { ...definer, dangerous: { "approval-off": ({ on }) => !on } },
  "node.evict": { ...definer, dangerous: { "evict-node": always, "abandon-data": abandons } },

  "configuration.change": {
    ...definer,
    // A witness may be any server that has joined.
    beyond: (request, definition) =>
      request.edits.some((edit) => edit.type === "set-witness" && edit.witness !== null) ||
      editsLink(request, definition),
    dangerous: byOutcome(...allOutcomes),
  },
  "configuration.revert": { ...definer, dangerous: byOutcome(...allOutcomes) },
  // Its file is not stored and so cannot wait for approval: an import with a dangerous outcome is refused.
  "definition.import": definer,
  "cluster.take-over-changes": definer,
  "cluster.put-back": { ...definer, dangerous: { "fencing-off": restoresFencingOff } },
  "cluster.replace-key": definer,
  "group.create": definer,
  "application.add": definer,
  "application.create": definer,
  "application.install": definer,
  "servers.cure": {
    ...definer,
    beyond: ({ cures }, { nodes }) =>
      cures.some((each) => nodes.every(({ serverId }) => serverId !== each.serverId)),
  },
  "application.delete": {
    ...definer,
    beyond: ({ application }, definition) => endsLink(definition, application),
    dangerous: { "erase-data": ({ data }) => data === "erase" },
  },
  "group.delete": { ...definer, beyond: ({ group }, definition) => endsLink(definition, group) },
  "service.protect": definer,
  "service.stop-protecting": definer,
  "service.release-original": { ...definer, dangerous: { "erase-data": always } },
  "resource.create": definer,
  "resource.delete": definer,

  "node.fence": { ...definer, dangerous: { "fence-node": ({ action }) => action !== "on" } },
  "node.confirm-off": { ...definer, dangerous: { "confirm-off": always } },
  "cluster.stop-service": definer,
  "watchdog-fencing.enable": {
    ...definer,
    // It may add a witness, which can be any server that has joined.
    beyond: ({ witnessServerId }, { nodes, witness }) =>
      witnessServerId !== undefined || (nodes.length === 2 && !witness),
  },
  "watchdog-fencing.test": definer,
  "watchdog-fencing.disable": { ...definer, dangerous: byOutcome("fencing-off") },

  "cluster.validate": operator,
  "fencing.test": operator,
  "group.move": operator,
  "group.move-promoted": operator,
  "group.bring-online": operator,
  "group.take-offline": operator,
  "resource.bring-online": operator,
  "resource.take-offline": operator,
  "resource.clean": operator,
  "group.clean": operator,
  "cluster.clean": operator,
  "resource.fail": operator,
  "cluster.maintenance": operator,
  "node.maintenance": operator,
  "group.maintenance": operator,
  "resource.maintenance": operator,
  "cluster.rescan-disks": operator,
  "node.pause": operator,
  "node.set-clock": definer,
  "iscsi.connect": definer,
  "iscsi.disconnect": definer,
  "shared-disk.create": definer,
  "database.create": definer,
  "database.add-standby": definer,
  "database.delete": definer,
  "database.promote": { ...definer, dangerous: { "promote-database": always } },
  "database.repair": definer,
  "database.copy": definer,
  "database.release-log": definer,
  "replicated-disk.create": definer,
  "replicated-disk.delete": definer,
  "replicated-disk.configure": definer,
  "replicated-disk.compare": operator,
  "replicated-disk.repair": { ...definer, dangerous: { "repair-disk": always } },
  "replicated-disk.free-space": { ...definer, dangerous: { "erase-data": always } },
  "replicated-disk.grow": definer,
  "replicated-disk.replace": definer,
  "replicated-disk.keep-data": { ...definer, dangerous: { "keep-disk-data": always } },
  "cluster-disk.undo": definer,
  "shared-disk.reserve": definer,
  "iscsi-target.create": definer,
  "iscsi-target.set-access": definer,
  "folder.synchronise": { ...definer, dangerous: byOutcome("apply-folder-change", "discard-versions") },
  "folder.remove": { ...definer, dangerous: { "abandon-data": abandons } },
  "folder.choose-copy": { ...definer, dangerous: { "choose-folder-copy": always } },
  "folder.watch": definer,
  "folder.answer": { ...definer, dangerous: { "apply-folder-change": ({ answer }) => answer === "apply" } },
  "folder.accept-file-systems": definer,
  "folder.restore-versions": definer,
  "folder.discard-versions": { ...definer, dangerous: { "discard-versions": always } },
  "snapshot.take": operator,
  "snapshot.export": operator,
  "snapshot.configure": definer,
  "snapshot.mount": definer,
  "snapshot.delete": definer,
  "snapshot.enlarge": definer,
  "snapshot.roll-back": { ...definer, dangerous: { "roll-back": always } },
  "remote-site.delete-kept-files": { ...definer, dangerous: { "delete-kept-files": always } },
  // It decides who gets all files of the disk.
  "snapshot.configure-export": { ...definer, dangerous: { "export-snapshots": always } },
  // These change two clusters.
  "remote-site.link": { ...ofAll, dangerous: { "link-sites": always } },
  "remote-site.switch": {
    ...ofAll,
    dangerous: { "switch-sites": ({ force }) => !force, "take-over-site": ({ force }) => force },
  },
  "remote-site.rehearse": ofAll,
  "remote-site.unlink": ofAll,

  "network-name.set": definer,
  "farm.create": definer,
  "farm.change": definer,
  "farm.delete": definer,
  "farm.drain": operator,
  "farm.resume": operator,
  "standby.copy": definer,
  "firewall.open": definer,
  "firewall.prepare": {
    ...definer,
    beyond: ({ openings }, { nodes }) =>
      openings.some((each) => nodes.every(({ serverId }) => serverId !== each.serverId)),
  },
  "firewall.probe": operator,
  "cluster.update-servers": definer,
  "node.restart-server": operator,
  "node.drain": operator,
  "node.resume": operator,
  "node.start-service": operator,
  "node.stop-service": operator,
  "cluster.start-service": operator,
};

/** Every message of the browsers' socket, both ways. `seen`: holds only what the person may see. */
export const messageRules: Readonly<
  Record<keyof typeof consoleToBrowser | keyof typeof browserToConsole, "signed-in" | "seen">
> = {
  snapshot: "seen",
  patch: "seen",
  pulse: "seen",
  packed: "seen",
  resync: "signed-in",
  present: "signed-in",
};

/** What browsers are told beforehand, to grey what would be refused; what depends on the request is left to the answer. */
export const publishedNeeds: Record<string, Need> = Object.fromEntries([
  ...Object.entries(operationRules).map(([name, { role, on }]) => [name, { role, on }]),
  ...Object.entries(endpointRules).flatMap(([name, rule]) =>
    typeof rule === "object" && (rule.on === "console" || rule.on === "cluster")
      ? [[name, { role: rule.role, on: rule.on }]]
      : [],
  ),
]);
