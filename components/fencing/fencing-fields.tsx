"use client";
import { useEffect } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { BoardAnswers } from "@/components/fencing/board-answers";
import { FenceDeviceFields, useFenceTypes } from "@/components/fencing/fence-device-fields";
import {
  type FencingAnswers,
  isBoard,
  makerOf,
  OTHER,
  usualAnswers,
} from "@/components/fencing/fencing-answers";
import { allMakers, guessMaker } from "@/components/fencing/makers/all-makers";
import type { Maker } from "@/components/fencing/makers/maker";
import { SharedAnswers } from "@/components/fencing/shared-answers";
import { ProblemView } from "@/components/operation/problem-view";
import { Field, Select } from "@/components/ui/field";
import { Spinner } from "@/components/ui/spinner";
import { Cures } from "@/features/ui-forms";
import type { Secrets } from "@/protocol/definition";
import { toProblem } from "@/protocol/problem";
import { isSecretName } from "@/protocol/secret-name";

interface Props {
  /** The servers to fence. The fence agents installed on the first one are offered. */
  serverIds: readonly string[];
  /** Name of the one device for all nodes. */
  name: string;
  answers: FencingAnswers;
  secrets: Secrets;
  /** It need not fence every node. */
  someNodes?: boolean;
  onChange: (answers: FencingAnswers) => void;
  onSecrets: (secrets: Secrets) => void;
}

const kinds = ["board", "virtual", "outlet", "cloud"] as const;

/** Asks for the kind of the servers, then only for what fencing them needs. */
export function FencingFields(props: Props) {
  const { serverIds, name, answers, secrets, someNodes = false, onChange, onSecrets } = props;
  const t = useTranslations("fencing.maker");
  const [serverId = ""] = serverIds;
  const servers = useConsole((state) => state.servers);
  const types = useFenceTypes(serverId);
  const installed = types.data?.types;
  const maker = makerOf(answers);
  const guess = guessMaker(serverIds.map((id) => servers?.[id]?.report?.hardware));
  const choose = (id: string) => {
    const chosen = makerOf({ maker: id });
    onSecrets({});
    onChange({
      ...answers,
      maker: id,
      type: (chosen && typeFor(chosen, installed)) ?? "",
      parameters: isBoard(chosen) ? {} : plainOnly(usualAnswers(chosen?.questions ?? [])),
      boards: {},
    });
    if (chosen && !isBoard(chosen)) {
      const usual = Object.entries(usualAnswers(chosen.questions)).filter(([each]) => isSecretName(each));
      if (usual.length > 0) onSecrets({ [name]: Object.fromEntries(usual) });
    }
  };
  // Only after the installed agents are known, and only until something is chosen.
  const guessed = answers.maker === "" && installed !== undefined ? guess?.id : undefined;
  useEffect(() => {
    if (guessed) choose(guessed);
  });
  return (
    <>
      {types.isLoading ? <Spinner /> : null}
      {types.error ? <ProblemView problem={toProblem(types.error)} /> : null}
      <Field
        label={t("question")}
        hint={guess ? t("guess", { maker: guess.name }) : t("questionHint")}
        required
      >
        <Select value={answers.maker} onChange={(event) => choose(event.target.value)}>
          <option value="">{t("choose")}</option>
          {kinds.map((kind) => (
            <optgroup key={kind} label={t(`kind.${kind}`)}>
              {allMakers
                .filter((each) => each.kind === kind)
                .map((each) => (
                  <option key={each.id} value={each.id}>
                    {each.name}
                  </option>
                ))}
            </optgroup>
          ))}
          <option value={OTHER}>{t("other")}</option>
        </Select>
      </Field>
      {maker?.instead ? (
        <p role="alert" className="rounded border border-warn bg-warn-soft p-3">
          {t(`instead.${maker.instead}`, { maker: maker.name })}
        </p>
      ) : null}
      {maker && maker.types.length > 0 && installed && !installed.includes(answers.type) ? (
        <>
          <p role="alert" className="text-bad">
            {t("notInstalled", {
              package: "fence-agents",
              type: answers.type,
              server: servers?.[serverId]?.hostname ?? "",
            })}
          </p>
          <Cures
            findings={serverIds.map((id) => ({
              code: "fencing.maker.notInstalled",
              params: { node: servers?.[id]?.hostname ?? "" },
            }))}
            clusterId={servers?.[serverId]?.clusterId ?? null}
            serverIds={serverIds}
            onCured={types.refetch}
          />
        </>
      ) : null}
      {maker && maker.types.length > 0 ? (
        isBoard(maker) ? (
          <BoardAnswers
            maker={maker}
            answers={answers}
            secrets={secrets}
            onChange={onChange}
            onSecrets={onSecrets}
          />
        ) : (
          <SharedAnswers
            maker={maker}
            name={name}
            answers={answers}
            secrets={secrets}
            someNodes={someNodes}
            onChange={onChange}
            onSecrets={onSecrets}
          />
        )
      ) : null}
      {answers.maker === OTHER ? (
        <FenceDeviceFields
          serverId={serverId}
          value={answers}
          secrets={secrets[name] ?? {}}
          fresh
          someNodes={someNodes}
          onChange={(device) => onChange({ ...answers, ...device })}
          onSecrets={(given) => onSecrets({ [name]: given })}
        />
      ) : null}
    </>
  );
}

const typeFor = (maker: Maker, installed: readonly string[] = []) =>
  maker.types.find((type) => installed.includes(type)) ?? maker.types[0];

const plainOnly = (values: Record<string, string>) =>
  Object.fromEntries(Object.entries(values).filter(([parameter]) => !isSecretName(parameter)));
