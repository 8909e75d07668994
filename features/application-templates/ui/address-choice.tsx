"use client";
import { useTranslations } from "use-intl";
import type { useFreeAddress } from "@/components/forms/use-free-address";
import { ProblemView } from "@/components/operation/problem-view";
import { Field, Input, Select } from "@/components/ui/field";
import { Spinner } from "@/components/ui/spinner";
import type { ApplicationDraft } from "@/features/application-templates/model/application-draft";
import type { ApplicationFaults } from "@/features/application-templates/model/application-faults";
import { type TemplateId, templateOf } from "@/features/application-templates/templates/all";
import { clientNetworksOf } from "@/features/application-templates/ui/application-site";
import { useFaultText } from "@/features/application-templates/ui/use-fault-text";
import type { ClusterState } from "@/protocol/console-state";
import { toProblem } from "@/protocol/problem";

type AddressName = "address" | "secondAddress";
interface Props {
  cluster: ClusterState;
  draft: ApplicationDraft;
  checks: Record<AddressName, ReturnType<typeof useFreeAddress>>;
  /** Faults to show; fields that were not edited yet have none. */
  faults: ApplicationFaults;
  onChange: (change: Partial<ApplicationDraft>) => void;
}

/** The addresses that clients use, which move with the application. */
export function AddressChoice(props: Props) {
  const { cluster, draft, onChange } = props;
  const t = useTranslations("application");
  const wizard = useTranslations("wizard.address");
  const networks = clientNetworksOf(cluster.networks);
  const { ownAddress, guestAddress, pair } = templateOf(draft.template);
  if (guestAddress)
    return (
      <AddressField {...props} name="address" label={t("guestAddress")} ifEmpty={t("guestAddressHint")} />
    );
  if (networks.length === 0) return <p className="text-warn">{wizard("noNetwork")}</p>;
  const labelOf = (id: TemplateId) => t("addressOf", { application: templateOf(id).name.en });
  return (
    <>
      <Field label={wizard("network")}>
        <Select value={draft.network} onChange={(event) => onChange({ network: event.target.value })}>
          {networks.map(({ name, subnet }) => (
            <option key={name} value={name}>{`${name} (${cluster.cloud?.range ?? subnet})`}</option>
          ))}
        </Select>
      </Field>
      <AddressField
        {...props}
        name="address"
        label={pair ? labelOf(pair.first) : t("address")}
        ifEmpty={ownAddress && t("addressOptional")}
      />
      {pair ? <AddressField {...props} name="secondAddress" label={labelOf(pair.second)} /> : null}
    </>
  );
}

interface FieldProps extends Props {
  name: AddressName;
  label: string;
  /** What an empty field means; missing: the address is required. */
  ifEmpty?: string;
}

function AddressField({ name, label, ifEmpty, draft, checks, faults, onChange }: FieldProps) {
  const wizard = useTranslations("wizard.address");
  const faultText = useFaultText();
  const address = draft[name];
  const check = checks[name];
  const error =
    faultText(faults[name]) ??
    (check.data?.taken
      ? wizard("taken", { address, by: check.data.by ?? "–", from: check.data.seenFrom ?? "–" })
      : undefined);
  return (
    <>
      <Field label={label} hint={ifEmpty} error={error} required={!ifEmpty}>
        <Input
          value={address}
          autoComplete="off"
          onChange={(event) => onChange({ [name]: event.target.value.trim() })}
        />
      </Field>
      {check.isFetching ? <Spinner /> : null}
      {check.error ? <ProblemView problem={toProblem(check.error)} /> : null}
      {check.data && !error && !check.isFetching ? (
        <p className="text-good">{wizard("free", { address })}</p>
      ) : null}
    </>
  );
}
