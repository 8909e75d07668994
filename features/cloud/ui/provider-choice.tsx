"use client";
import { useTranslations } from "use-intl";
import { Button } from "@/components/ui/button";
import { Field, Select } from "@/components/ui/field";
import type { HostingChoiceProps } from "@/components/wizard/wizard-hosting";
import { providerIdSchema } from "@/features/cloud/protocol";
import { guessProvider } from "@/features/cloud/providers/all-providers";
import { providerNames } from "@/features/cloud/providers/provider-names";
import { answersFor, providerOf } from "@/features/cloud/ui/cloud-draft";

/** The firmware only suggests a provider. Nothing contacts one until the user has chosen it. */
export function ProviderChoice({ draft, servers, onChange }: HostingChoiceProps) {
  const t = useTranslations("cloud.choice");
  const chosen = providerOf(draft);
  const guess = guessProvider(servers.map(({ report }) => report?.hardware));
  const choose = (id: string) => onChange(answersFor(providerIdSchema.safeParse(id).data));
  return (
    <>
      <Field label={t("question")} hint={t("hint")}>
        <Select value={chosen ?? ""} onChange={(event) => choose(event.target.value)}>
          <option value="">{t("none")}</option>
          {providerIdSchema.options.map((id) => (
            <option key={id} value={id}>
              {providerNames[id]}
            </option>
          ))}
        </Select>
      </Field>
      {guess && guess !== chosen ? (
        <div
          role="status"
          className="flex flex-wrap items-center gap-3 rounded border border-warn bg-warn-soft p-3"
        >
          <p className="flex-1">{t("guess", { provider: providerNames[guess] })}</p>
          <Button onClick={() => choose(guess)}>{t("use", { provider: providerNames[guess] })}</Button>
        </div>
      ) : null}
    </>
  );
}
