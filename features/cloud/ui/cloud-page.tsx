"use client";
import { useTranslations } from "use-intl";
import { CopyText } from "@/components/ui/copy-text";
import { Checkbox, Field, Input, Select } from "@/components/ui/field";
import { FENCE_DEVICE, type HostingPageProps } from "@/components/wizard/wizard-hosting";
import { providers } from "@/features/cloud/providers/all-providers";
import type { EndpointName, SettingName, Settings } from "@/features/cloud/providers/provider";
import { questionsOf, wrongSettings } from "@/features/cloud/providers/wrong-settings";
import { providerOf, settingsOf, withSettings } from "@/features/cloud/ui/cloud-draft";
import { InstanceFields } from "@/features/cloud/ui/instance-fields";

/** What the nodes need to fence each other and move addresses through the provider's API. */
export function CloudPage({ draft, secrets, servers, onChange, onSecrets }: HostingPageProps) {
  const t = useTranslations("cloud");
  const id = providerOf(draft);
  if (!id) return null;
  const provider = providers[id];
  const { fencing } = draft;
  const settings = settingsOf(draft, secrets);
  const wrong = wrongSettings(settings);
  const method = settings.method === "route" ? "route" : "secondary";
  const set = (parameters: Settings, plugs: Settings = {}) =>
    onChange({
      fencing: {
        ...fencing,
        parameters: withSettings(id, fencing.parameters, parameters),
        plugs: { ...fencing.plugs, ...plugs },
      },
    });
  const field = (name: SettingName | EndpointName | "address_range", example?: string, hint?: string) => (
    <Field
      key={name}
      label={t(`settings.${name}`)}
      hint={hint}
      required={wrongSettings({ ...settings, [name]: "" }).includes(name)}
      error={
        settings[name] && wrong.includes(name)
          ? t(name === "address_range" ? "page.badRange" : "page.badUrl")
          : undefined
      }
    >
      <Input
        type={name === "secret" ? "password" : "text"}
        value={settings[name] ?? ""}
        placeholder={example && t("page.example", { example })}
        autoComplete="off"
        spellCheck={false}
        onChange={(event) => {
          const value = event.target.value.trim();
          if (name === "secret") onSecrets(value ? { [FENCE_DEVICE]: { secret: value } } : {});
          else set({ [name]: value });
        }}
      />
    </Field>
  );
  const grid = "grid items-start gap-3 sm:grid-cols-2";
  return (
    <>
      <details open={Object.values(provider.endpoints).includes("")}>
        <summary className="cursor-pointer font-medium">{t("page.endpoints")}</summary>
        <p className="my-1 text-ink-soft text-xs">
          {t(id === "azure" || id === "alibaba" ? `endpoints.${id}` : "endpoints.other")}
        </p>
        <div className={grid}>
          {(Object.keys(provider.endpoints) as EndpointName[]).map((name) => field(name))}
        </div>
      </details>
      <InstanceFields
        provider={id}
        metadataUrl={settings.metadata_url ?? ""}
        servers={servers}
        instances={fencing.plugs}
        onChange={set}
      />
      <div className={grid}>
        <Field label={t("settings.method")}>
          <Select value={method} onChange={(event) => set({ method: event.target.value })}>
            {provider.methods.map((each) => (
              <option key={each} value={each}>
                {t(`methods.${each}`)}
              </option>
            ))}
          </Select>
        </Field>
        {field(
          "address_range",
          method === "route" ? "192.168.250.0/28" : "10.0.1.240/28",
          t(`ranges.${method}`),
        )}
        {questionsOf(provider, settings).map((name) => field(name, provider.questions[name]))}
      </div>
      {provider.hasRole ? (
        <p className="text-ink-soft">{t(provider.key.length > 0 ? "page.roleOrKey" : "page.role")}</p>
      ) : null}
      <div className={grid}>{provider.key.map((name) => field(name))}</div>
      <details>
        <summary className="cursor-pointer font-medium">{t("page.rights")}</summary>
        <p className="my-1">{t(`rights.${id}`)}</p>
        <div className="whitespace-pre-wrap">
          <CopyText text={provider.policy(settings, Object.values(fencing.plugs))} />
        </div>
      </details>
      {provider.announcesMaintenance ? (
        <Checkbox
          label={t("page.drain")}
          checked={settings.drain_minutes !== "0"}
          onChange={(event) => set({ drain_minutes: event.target.checked ? "" : "0" })}
        />
      ) : null}
      <p className="rounded border border-warn bg-warn-soft p-3">
        {t(id === "aws" || id === "openstack" ? `limits.${id}` : "limits.other")} {t("limits.remedy")}
      </p>
      {id === "aws" ? <p className="text-ink-soft">{t("limits.awsStop")}</p> : null}
      <p className="text-ink-soft text-xs">{t("page.untried")}</p>
    </>
  );
}
