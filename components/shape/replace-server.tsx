"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { AbandonData } from "@/components/applications/abandon-data";
import { useConsole } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { TypedName } from "@/components/dialogs/typed-name";
import { TextField } from "@/components/forms/text-field";
import { Field, Select } from "@/components/ui/field";
import { serverName } from "@/protocol/console-state";

/** Gives a node another server. The node's name must be typed to confirm it. */
export function ReplaceServer({ clusterId, node }: { clusterId: string; node: string }) {
  const t = useTranslations("dialogs.replaceServer");
  const servers = Object.values(useConsole((state) => state.servers) ?? {})
    .filter((server) => server.clusterId === null && server.connection === "connected")
    .sort((a, b) => serverName(a).localeCompare(serverName(b)));
  const [chosen, choose] = useState<string | null>(null);
  const [reason, setReason] = useState("");
  const [abandonData, abandon] = useState(false);
  const [typed, type] = useState("");
  // The new server must have the node's host name.
  const serverId = chosen ?? servers.find(({ hostname }) => hostname === node)?.id ?? "";
  const request = serverId
    ? ({ type: "node.replace-server", clusterId, node, serverId, confirmName: node } as const)
    : null;
  const ready = typed === node && reason.trim() !== "";
  return (
    <OperationForm
      title={t("title", { node })}
      action={t("action")}
      danger
      judged={request && { ...request, abandonData }}
      draft={request && ready ? { ...request, abandonData, reason: reason.trim() } : null}
    >
      <p>{t("text", { node })}</p>
      <ul className="list-disc pl-5">
        <li>{t("same", { node })}</li>
        <li>{t("new", { node })}</li>
        <li>{t("old", { node })}</li>
      </ul>
      {servers.length === 0 ? (
        <p role="note">{t("none", { node })}</p>
      ) : (
        <Field label={t("server")} required>
          <Select value={serverId} onChange={(event) => choose(event.target.value)}>
            {serverId === "" ? <option value="">{t("choose")}</option> : null}
            {servers.map((server) => (
              <option key={server.id} value={server.id}>
                {serverName(server)}
              </option>
            ))}
          </Select>
        </Field>
      )}
      <AbandonData node={node} draft={request} checked={abandonData} onChange={abandon} />
      <TextField
        label={t("reason")}
        field="reason"
        value={reason}
        maxLength={500}
        required
        onChange={setReason}
      />
      <TypedName name={node} value={typed} onChange={type} />
    </OperationForm>
  );
}
