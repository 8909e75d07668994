"use client";
import { useTranslations } from "use-intl";
import { useRefused } from "@/components/forms/refused-fields";
import { TextField } from "@/components/forms/text-field";
import { Choice } from "@/components/ui/choice";
import { Checkbox } from "@/components/ui/field";
import { NumberField } from "@/components/ui/number-field";
import { FARM_AGENT } from "@/features/load-balancing/protocol";
import { checkSchema, type FarmSettings } from "@/features/load-balancing/protocol-settings";
import type { ClusterState } from "@/protocol/console-state";

export interface SettingsProps {
  settings: FarmSettings;
  onChange: (settings: FarmSettings) => void;
}

export const FIELD_GRID = "grid grid-cols-3 items-start gap-3 max-md:grid-cols-1";

export function PortField(props: { label: string; value: number; onChange: (port: number) => void }) {
  const t = useTranslations("farms.form");
  return <NumberField {...props} min={1} max={65535} error={t("portInvalid")} />;
}

/** What is wrong with a field that has no place of its own for it. */
export function Refusal({ field, label }: { field: string; label: string }) {
  const t = useTranslations("farms.form");
  const text = useRefused()(field);
  return text ? (
    <p role="alert" className="text-bad text-xs">
      {t("refusal", { label, text })}
    </p>
  ) : null;
}

interface ServerChoiceProps {
  field: string;
  nodes: readonly string[];
  chosen: readonly string[];
  onChange: (chosen: string[]) => void;
}

export function ServerChoice({ field, nodes, chosen, onChange }: ServerChoiceProps) {
  const t = useTranslations("farms.form");
  return (
    <fieldset>
      <legend className="mb-1 font-medium">{t("servers")}</legend>
      <div className="flex flex-wrap gap-x-4 gap-y-1">
        {nodes.map((node) => (
          <Checkbox
            key={node}
            label={node}
            checked={chosen.includes(node)}
            onChange={({ target }) =>
              onChange(nodes.filter((each) => (each === node ? target.checked : chosen.includes(each))))
            }
          />
        ))}
      </div>
      <Refusal field={field} label={t("servers")} />
    </fieldset>
  );
}

export function CheckFields({ cluster, settings, onChange }: SettingsProps & { cluster: ClusterState }) {
  const t = useTranslations("farms.check");
  const { check } = settings;
  const change = (part: Partial<typeof check>) => onChange({ ...settings, check: { ...check, ...part } });
  const clones = Object.values(cluster.groups).filter(
    ({ kind, resources }) =>
      kind === "clone" && resources.every((name) => cluster.resources[name]?.type !== FARM_AGENT),
  );
  return (
    <>
      <div className={FIELD_GRID}>
        <Choice
          label={t("kind")}
          options={checkSchema.shape.kind.options}
          textOf={(kind) => t(`kinds.${kind}`)}
          value={check.kind}
          onChange={(kind) => change({ kind, ...(kind === "tcp" && { host: "", path: "/", text: "" }) })}
        />
        <PortField label={t("port")} value={check.port} onChange={(port) => change({ port })} />
      </div>
      {check.kind === "tcp" ? null : (
        <>
          <div className={FIELD_GRID}>
            {(["path", "host", "text"] as const).map((key) => (
              <TextField
                key={key}
                label={t(key)}
                field={`settings.check.${key}`}
                value={check[key]}
                onChange={(text) => change({ [key]: text })}
              />
            ))}
          </div>
          <Checkbox
            label={t("samePage")}
            checked={check.samePage}
            onChange={({ target }) => change({ samePage: target.checked })}
          />
        </>
      )}
      {clones.length === 0 ? null : (
        <Choice
          label={t("service")}
          hint={t("serviceHint")}
          options={["", ...clones.map(({ name }) => name)]}
          textOf={(name) => name || t("noService")}
          value={settings.serviceGroup ?? ""}
          onChange={(name) => onChange({ ...settings, serviceGroup: name || null })}
        />
      )}
    </>
  );
}
