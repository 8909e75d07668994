import type { ComponentType } from "react";
import type { RequestDraft } from "@/components/console/request-operation";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import type { VerbAction } from "@/components/verbs/verb";
import type { Target } from "@/components/verbs/verb-target";

// What verbs do, for their entries in the table.

/** Opens a dialog about the cluster. */
export function clusterDialog(kind: string, load: () => Promise<ComponentType<{ clusterId: string }>>) {
  const dialog = lazyDialog(kind, load);
  return ({ cluster }: Target): VerbAction | null =>
    cluster && { do: "dialog", dialog: dialog({ clusterId: cluster.id }) };
}

/** Opens a dialog about the chosen node. */
export function nodeDialog(
  kind: string,
  load: () => Promise<ComponentType<{ clusterId: string; node: string }>>,
) {
  const dialog = lazyDialog(kind, load);
  return ({ place }: Target): VerbAction | null =>
    place?.kind === "node"
      ? { do: "dialog", dialog: dialog({ clusterId: place.clusterId, node: place.name }) }
      : null;
}

/** Requests an operation after a confirmation. */
export const confirmed = (draft: RequestDraft): VerbAction => ({
  do: "dialog",
  dialog: { kind: "confirm-operation", draft },
});

export function forNode(
  type: "node.pause" | "node.drain" | "node.resume" | "node.start-service" | "node.stop-service",
  confirm: boolean,
) {
  return ({ place }: Target): VerbAction | null => {
    if (place?.kind !== "node") return null;
    const draft = { type, clusterId: place.clusterId, node: place.name } as RequestDraft;
    return confirm ? confirmed(draft) : { do: "request", draft };
  };
}

/** For a group or a resource. */
export function forMember(action: "bring-online" | "take-offline" | "clean", confirm: boolean) {
  return ({ place }: Target): VerbAction | null => {
    if (place?.kind !== "group" && place?.kind !== "resource") return null;
    const draft = {
      type: `${place.kind}.${action}`,
      clusterId: place.clusterId,
      [place.kind]: place.name,
    } as RequestDraft;
    return confirm ? confirmed(draft) : { do: "request", draft };
  };
}

export function forMaintenance(on: boolean) {
  return ({ place }: Target): VerbAction | null => {
    if (!place || !("clusterId" in place)) return null;
    const { clusterId } = place;
    const of = "name" in place ? { [place.kind]: place.name } : {};
    const draft = { type: `${place.kind}.maintenance`, clusterId, ...of, on } as RequestDraft;
    return on ? confirmed(draft) : { do: "request", draft };
  };
}
