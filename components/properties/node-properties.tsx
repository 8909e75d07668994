"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { ObjectFacts } from "@/components/details/object-facts";
import { EditForm } from "@/components/editing/edit-form";
import { PropertiesPending } from "@/components/editing/properties-pending";
import { useStored } from "@/components/editing/use-stored";
import { TextField } from "@/components/forms/text-field";
import type { Place } from "@/components/place/place";
import type { AnswerOf } from "@/protocol/api";

type NodePlace = Extract<Place, { name: string }>;

/** A node's description, and what is known of it. */
export function NodeProperties({ place }: { place: NodePlace }) {
  const t = useTranslations("properties");
  const { clusterId, name } = place;
  const stored = useStored(["node-properties", clusterId, name], () =>
    callApi("getNodeProperties", { params: { id: clusterId, name } }),
  );
  if (!stored.data) return <PropertiesPending title={t("of", { name })} error={stored.error} />;
  const reload = () => void stored.refetch();
  return <Form key={stored.dataUpdatedAt} place={place} stored={stored.data} onReload={reload} />;
}

function Form({
  place,
  stored: { revision, properties: before },
  onReload,
}: {
  place: NodePlace;
  stored: AnswerOf<"getNodeProperties">;
  onReload: () => void;
}) {
  const t = useTranslations("properties");
  const { clusterId, name } = place;
  const [description, setDescription] = useState(before.description);
  return (
    <EditForm
      title={t("of", { name })}
      clusterId={clusterId}
      revision={revision}
      edits={description === before.description ? [] : [{ type: "describe-node", node: name, description }]}
      onReload={onReload}
    >
      <TextField label={t("description")} field="description" value={description} onChange={setDescription} />
      <ObjectFacts place={place} />
    </EditForm>
  );
}
