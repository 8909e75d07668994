"use client";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { ObjectFacts } from "@/components/details/object-facts";
import { ResourceTypeFacts } from "@/components/details/resource-type-facts";
import type { Place } from "@/components/place/place";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { closeDialog } from "@/components/verbs/dialog-request";
import { type ConsoleState, serverName } from "@/protocol/console-state";

/** What is known of an object that is only read: what is shown here is what the cluster reports. */
export function Properties({ object }: { object: Place }) {
  const t = useTranslations("dialogs");
  const servers = useConsole((state) => state.servers);
  const clusters = useConsole((state) => state.clusters);
  const name =
    "name" in object
      ? object.name
      : "clusterId" in object
        ? (clusters?.[object.clusterId]?.name ?? "")
        : "id" in object
          ? nameIn(servers, object.id)
          : "";
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("propertiesOf", { name })}
      footer={<Button onClick={closeDialog}>{t("close")}</Button>}
    >
      {object.kind === "resource-type" ? (
        <ResourceTypeFacts clusterId={object.clusterId} type={object.name} />
      ) : (
        <ObjectFacts place={object} />
      )}
    </Dialog>
  );
}

function nameIn(servers: ConsoleState["servers"] | null, id: string): string {
  const server = servers?.[id];
  return server ? serverName(server) : "";
}
