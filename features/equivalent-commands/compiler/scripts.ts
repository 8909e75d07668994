import { compile } from "@/compiler/compile";
import { settleLinks } from "@/compiler/corosync-conf/links";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { withoutResource } from "@/compiler/editing/deletion";
import { withGroup, withMember } from "@/compiler/editing/edit-groups";
import { withPause } from "@/compiler/editing/edit-nodes";
import { decisionsOf } from "@/compiler/editing/feature-decisions";
import { withMaintenance } from "@/compiler/editing/maintenance";
import { changeCommands } from "@/features/equivalent-commands/compiler/change-commands";
import { command, joined } from "@/features/equivalent-commands/compiler/command";
import { corosyncCommands } from "@/features/equivalent-commands/compiler/corosync-commands";
import { CHANGE, equivalentOf, isNative } from "@/features/equivalent-commands/compiler/equivalents";
import type { Scripts } from "@/features/equivalent-commands/protocol";
import type { Definition } from "@/protocol/definition";
import { decidedConfigurationSchema } from "@/protocol/definition";
import type { OperationRequest } from "@/protocol/operation";
import { phrase } from "@/protocol/phrase";
import { MASK } from "@/protocol/secret-name";

export interface DefinitionChange {
  /** null: a new cluster. */
  before: Definition | null;
  after: Definition;
}

/** The definition after an operation; null: unknown until it has run. `groupsOn`: what a node runs now. */
export function definitionAfter(
  before: Definition,
  request: OperationRequest,
  groupsOn: (node: string) => string[],
): Definition | null {
  switch (request.type) {
    case "configuration.change":
      return settleLinks(before, applyEdits(before, request.edits));
    case "group.create":
      return withGroup(before, request.group);
    case "resource.create":
      return withMember(before, request.group, request.resource);
    case "group.delete":
      return withoutResource(before, request.group);
    case "application.delete":
      return request.groups.reduce(withoutResource, before);
    case "resource.delete":
      return withoutResource(before, request.resource);
    case "cluster.maintenance":
      return withMaintenance(before, null, request.on);
    case "group.maintenance":
      return withMaintenance(before, request.group, request.on);
    case "resource.maintenance":
      return withMaintenance(before, request.resource, request.on);
    case "node.resume":
      return withPause(before, request.node, null);
    case "node.pause":
      return withPause(before, request.node, groupsOn(request.node));
    default:
      return null;
  }
}

/** `request` null: it was recorded in a form that is no longer valid. */
export function scriptsOf(request: OperationRequest | null, change: DefinitionChange | null): Scripts {
  const equivalent = request ? equivalentOf(request) : CHANGE;
  const action = typeof equivalent === "string" ? null : equivalent;
  const reason = typeof equivalent === "string" && equivalent !== CHANGE ? equivalent : null;
  // These commands make their change of the CIB themselves.
  const isInAction = /\.(bring-online|take-offline)$/.test(request?.type ?? "");
  const corosync = change ? corosyncCommands(change.before, change.after) : command([]);
  const cib =
    change && !isInAction ? [changeCommands(change.before ?? emptied(change.after), change.after)] : [];
  const { pcs, crm } = joined([...(action ? [action] : []), corosync, ...cib]);
  const isOnlyCib =
    /^(configuration|definition|group|resource)\.|\.(maintenance|pause|take-over-changes)$/.test(
      request?.type ?? "",
    );
  const isPartial =
    !action && (!isOnlyCib || (change?.before && outsideCib(change.before) !== outsideCib(change.after)));
  // Without the action, the rest would mislead.
  const hasCrm = crm.length > 0 && action?.crm.length !== 0;
  return {
    pcs: pcs.join(" &&\n"),
    crm: hasCrm ? crm.join(" &&\n") : "",
    notes: [
      ...(reason ? [phrase(reason)] : []),
      ...(request && isNative(request) ? [phrase("commands.native")] : []),
      ...(pcs.length > 0 && !hasCrm ? [phrase("commands.no-crm")] : []),
      ...(pcs.length === 0 && !reason ? [phrase("commands.unchanged")] : []),
      ...(isPartial && change ? [phrase("commands.partial")] : []),
      ...(corosync.pcs.length > 0 ||
      /-service$|\.(evict|destroy|undo-create|replace-key)$/.test(request?.type ?? "")
        ? [phrase("commands.remote")]
        : []),
      ...([...pcs, ...crm].some((line) => line.includes(MASK))
        ? [phrase("commands.masked", { mask: MASK })]
        : []),
    ],
  };
}

const outsideCib = (definition: Definition): string =>
  JSON.stringify([compile(definition, "masked").corosyncConf, decisionsOf(definition)]);

const emptied = (definition: Definition): Definition => ({
  ...definition,
  secretParameters: {},
  configuration: decidedConfigurationSchema.parse({}),
});
