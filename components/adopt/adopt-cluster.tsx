"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { AdoptionCheck } from "@/components/adopt/adoption-check";
import { foundClusters } from "@/components/adopt/found-clusters";
import { callApi, INSPECTION_SECONDS } from "@/components/console/api-client";
import { useConsole } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { useNameError } from "@/components/forms/use-name-error";
import { Badge } from "@/components/ui/badge";
import { Field, Input } from "@/components/ui/field";
import { displayNameFor } from "@/protocol/display-name";

/** Takes over a cluster that was made elsewhere, under a name that is free in the console. `cluster`: id of a found one. */
export function AdoptCluster({ cluster }: { cluster: string | null }) {
  const t = useTranslations("dialogs");
  const forms = useTranslations("forms");
  const nameError = useNameError();
  const state = useConsole((all) => all);
  const found = state ? foundClusters(state) : [];
  // Keeps the choice while the cluster is being adopted and is no longer found.
  const [first] = useState(() => cluster ?? found[0]?.id ?? "");
  const [id, choose] = useState(first);
  const [typed, setTyped] = useState<Record<string, string>>({});
  const chosen = found.find((each) => each.id === id);
  const taken = Object.values(state?.clusters ?? {}).map(({ name }) => name);
  const name = typed[id] ?? displayNameFor(chosen?.name ?? "", taken);
  const error = name === "" ? forms("required") : nameError(name, taken);
  const serverIds = chosen?.servers.map((server) => server.id) ?? [];
  const check = useQuery({
    queryKey: ["adoption", chosen?.servers],
    queryFn: ({ signal }) =>
      callApi("previewAdoption", { body: { serverIds }, signal, seconds: INSPECTION_SECONDS }),
    enabled: chosen !== undefined,
    retry: false,
    gcTime: 0,
  });
  const draft =
    chosen && !error && check.isSuccess ? ({ type: "cluster.adopt", serverIds, name } as const) : null;
  return (
    <OperationForm title={t("adopt.title")} action={t("adopt.action")} draft={draft} width="large">
      <p>{t("adopt.text")}</p>
      <fieldset className="flex flex-col gap-2">
        <legend className="mb-1 font-medium">{t("adopt.which")}</legend>
        {found.map((each) => (
          <label key={each.id} className="flex items-center gap-2">
            <input type="radio" name="cluster" checked={each.id === id} onChange={() => choose(each.id)} />
            <strong>{each.name || t("adopt.nameless")}</strong>
            {each.servers.map((server) => (
              <Badge key={server.id} tone={server.running ? "good" : "idle"}>
                {t(server.running ? "adopt.running" : "adopt.stopped", { server: server.name })}
              </Badge>
            ))}
          </label>
        ))}
      </fieldset>
      {chosen ? (
        <Field label={t("adopt.name")} hint={t("adopt.nameHint")} error={error} required>
          <Input
            value={name}
            onChange={(event) => setTyped({ ...typed, [id]: event.target.value })}
            autoComplete="off"
            spellCheck={false}
          />
        </Field>
      ) : null}
      {chosen ? <AdoptionCheck query={check} /> : null}
    </OperationForm>
  );
}
