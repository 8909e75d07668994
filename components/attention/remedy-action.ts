import type { z } from "zod";
import type { Place } from "@/components/place/place";
import type { VerbAction, VerbId } from "@/components/verbs/verb";
import { confirmed } from "@/components/verbs/verb-actions";
import { draftOf } from "@/components/why/remedy-draft";
import { type AttentionRemedy, featureRemedies, featureSettings } from "@/protocol/attention";
import type { ClusterState } from "@/protocol/console-state";

/** What a remedy's button does: the same as the command in the menus, where there is one. */
export function remedyAction(
  remedy: Exclude<AttentionRemedy, { do: "show-help" }>,
  { id: clusterId, revision, groups }: ClusterState,
): VerbAction {
  const verb = (id: VerbId, place: Place): VerbAction => ({ do: "verb", id, place });
  const onNode = (id: VerbId, name: string) => verb(id, { kind: "node", clusterId, name });
  if (isOfFeature(remedy)) return verb(remedy.do, namedObject(remedy, clusterId));
  switch (remedy.do) {
    case "confirm-off":
    case "drain":
    case "evict":
    case "fence":
      return onNode(remedy.do, remedy.node);
    case "power-on":
      return onNode("switch-on", remedy.node);
    case "test-fencing":
      return verb("test-fence-device", { kind: "fence-device", clusterId, name: remedy.device });
    case "show-log":
      return {
        do: "go",
        place: {
          kind: "logs",
          clusterId,
          ...(remedy.resource === null ? {} : { resource: remedy.resource }),
          ...(remedy.node === null ? {} : { node: remedy.node }),
        },
      };
    case "show-incident":
      return { do: "go", place: { kind: "history", clusterId, incident: remedy.incident } };
    case "show-operation":
      return { do: "go", place: { kind: "operation", id: remedy.operation } };
    case "start-cluster":
    case "resume-creation":
    case "undo-creation":
      return verb(remedy.do, { kind: "cluster", clusterId });
    case "edit-parameters":
      return verb("properties", { kind: "resource", clusterId, name: remedy.resource });
    case "move":
      return verb("move-group", { kind: "group", clusterId, name: remedy.group });
    case "take-over-changes":
      return confirmed({ type: "cluster.take-over-changes", clusterId });
    case "put-back":
      return confirmed({ type: "cluster.put-back", clusterId });
    case "update-agent":
      return verb("update-agent", { kind: "server", id: remedy.server });
    case "show-why":
      return verb("why", {
        kind: Object.hasOwn(groups, remedy.name) ? "group" : "resource",
        clusterId,
        name: remedy.name,
      });
    case "show":
      return { do: "go", place: { kind: remedy.kind, clusterId, name: remedy.name } };
    case "edit-fence-device":
      return verb("properties", { kind: "fence-device", clusterId, name: remedy.device });
    case "configure":
      return verb(settingVerbs[remedy.what], { kind: "cluster", clusterId });
    default:
      return { do: "request", draft: draftOf(remedy, clusterId, revision) };
  }
}

type FeatureRemedy = z.infer<(typeof featureRemedies)[number]>;
const isOfFeature = (remedy: AttentionRemedy): remedy is FeatureRemedy =>
  featureRemedies.some(({ shape }) => shape.do.value === remedy.do);

/** The object that a feature's remedy names, or the whole cluster. */
function namedObject(
  remedy: Partial<Record<"do" | "resource" | "group" | "node", string>>,
  clusterId: string,
): Place {
  for (const kind of ["resource", "group", "node"] as const) {
    const name = remedy[kind];
    if (name !== undefined) return { kind, clusterId, name };
  }
  return { kind: "cluster", clusterId };
}

/** The command that opens each setting. */
export const settingVerbs = {
  quorum: "configure-quorum",
  fencing: "switch-fencing",
  "fence-device": "new-fence-device",
  timing: "detection-timing",
  ...featureSettings,
} as const satisfies Record<string, VerbId>;
