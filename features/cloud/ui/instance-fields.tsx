"use client";
import { useMutation } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Field, Input } from "@/components/ui/field";
import { Spinner } from "@/components/ui/spinner";
import type { ProviderId } from "@/features/cloud/protocol";
import { providers } from "@/features/cloud/providers/all-providers";
import type { Settings } from "@/features/cloud/providers/provider";
import type { ServerState } from "@/protocol/console-state";
import { toProblem } from "@/protocol/problem";

interface Props {
  provider: ProviderId;
  metadataUrl: string;
  servers: ServerState[];
  /** Node → instance id. */
  instances: Settings;
  onChange: (settings: Settings, instances: Settings) => void;
}

/** Each server's instance id, typed or read from its metadata service. */
export function InstanceFields({ provider, metadataUrl, servers, instances, onChange }: Props) {
  const t = useTranslations("cloud.page");
  // The user may go on typing while the servers answer.
  const change = useRef(onChange);
  useEffect(() => {
    change.current = onChange;
  });
  const reading = useMutation({
    mutationFn: () =>
      Promise.all(
        servers.map(async ({ id, hostname }) => ({
          hostname,
          ...(await callApi("identifyInstance", { params: { id }, body: { provider, metadataUrl } })),
        })),
      ),
  });
  const read = () =>
    reading.mutate(undefined, {
      onSuccess: (found) =>
        change.current(
          found[0]?.settings ?? {},
          Object.fromEntries(found.map(({ hostname, instance }) => [hostname, instance])),
        ),
    });
  const zones = [...new Set(reading.data?.flatMap(({ zone }) => zone || []))];
  return (
    <>
      <div className="flex items-center gap-2">
        <Button onClick={read} disabled={reading.isPending}>
          {t("read")}
        </Button>
        {reading.isPending ? <Spinner /> : null}
        <span className="text-ink-soft text-xs">{t("readHint", { url: metadataUrl })}</span>
      </div>
      {reading.error ? <ProblemView problem={toProblem(reading.error)} /> : null}
      <div className="grid gap-3 sm:grid-cols-2">
        {servers.map(({ hostname: node }, index) => (
          <Field key={node} label={t("instance", { node })} hint={reading.data?.[index]?.zone} required>
            <Input
              value={instances[node] ?? ""}
              placeholder={t("example", { example: providers[provider].instanceExample })}
              spellCheck={false}
              onChange={(event) => onChange({}, { [node]: event.target.value.trim() })}
            />
          </Field>
        ))}
      </div>
      {zones.length === 1 ? <p className="text-warn">{t("oneZone", { zone: zones.join() })}</p> : null}
      {zones.length > 0 && servers.length === 2 ? <p>{t("witness", { zones: zones.join(", ") })}</p> : null}
    </>
  );
}
