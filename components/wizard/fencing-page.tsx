"use client";
import { useTranslations } from "use-intl";
import { fencingIsAnswered } from "@/components/fencing/fencing-answers";
import { FencingFields } from "@/components/fencing/fencing-fields";
import { Checkbox, Field, Input } from "@/components/ui/field";
import type { Draft } from "@/components/wizard/draft";
import { type FencingTest, FencingTestView } from "@/components/wizard/fencing-test";
import { FENCE_DEVICE } from "@/components/wizard/wizard-hosting";
import type { AgentMetadata } from "@/protocol/agent-metadata";
import type { Secrets } from "@/protocol/definition";

interface Props {
  draft: Draft;
  onChange: (draft: Draft) => void;
  secrets: Secrets;
  onSecrets: (secrets: Secrets) => void;
  test: FencingTest;
  /** Every required field is filled in. */
  complete: boolean;
}

/** Whether the page is complete: all fence devices, or the typed confirmation to continue without fencing. */
export function fencingIsComplete(
  { fencing, name }: Draft,
  secrets: Secrets,
  metadata: AgentMetadata | undefined,
): boolean {
  if (fencing.without) return fencing.confirm === name;
  return fencingIsAnswered(fencing, secrets, FENCE_DEVICE, metadata);
}

/** What makes sure that a lost node is really off: the device, its parameters, what it calls each node. */
export function FencingPage({ draft, onChange, secrets, onSecrets, test, complete }: Props) {
  const t = useTranslations("wizard");
  const dialogs = useTranslations("dialogs");
  const { fencing } = draft;
  const set = (change: Partial<Draft["fencing"]>) =>
    onChange({ ...draft, fencing: { ...fencing, ...change } });
  return (
    <>
      <Checkbox
        label={t("fencing.without")}
        checked={fencing.without}
        onChange={(event) => set({ without: event.target.checked })}
      />
      {fencing.without ? (
        <div role="alert" className="rounded border border-bad bg-bad-soft p-3">
          <p className="mb-2">{t("fencing.meaning")}</p>
          <Field
            label={t("fencing.confirm", { name: draft.name })}
            error={
              draft.name.startsWith(fencing.confirm)
                ? undefined
                : dialogs("typedOtherwise", { name: draft.name })
            }
          >
            <Input
              value={fencing.confirm}
              onChange={(event) => set({ confirm: event.target.value })}
              autoComplete="off"
            />
          </Field>
        </div>
      ) : (
        <>
          <FencingFields
            serverIds={draft.serverIds}
            name={FENCE_DEVICE}
            answers={fencing}
            secrets={secrets}
            onChange={({ maker, type, parameters, plugs, boards }) =>
              set({ maker, type, parameters, plugs, boards })
            }
            onSecrets={onSecrets}
          />
          <FencingTestView test={test} complete={complete} />
        </>
      )}
    </>
  );
}
