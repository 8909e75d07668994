"use client";
import { type ReactNode, useState } from "react";
import { useTranslations } from "use-intl";
import { Field, Input } from "@/components/ui/field";
import { INITIATORS_MAX } from "@/features/storage/iscsi-target/protocol";
import { chapWordSchema, iscsiNameSchema } from "@/protocol/iscsi-names";
import type { RequestOf } from "@/protocol/operation";

type Access = Pick<RequestOf<"iscsi-target.set-access">, "initiators" | "secrets">;

/** Who may log in to a target. `present`: the initiators of an existing one. `access` is null while an answer is wrong. */
export function useAccessFields(present?: string): { fields: ReactNode; access: Access | null } {
  const t = useTranslations("iscsiTarget.access");
  const [text, setText] = useState(present ?? "");
  const [chap, setChap] = useState({ user: "", password: "" });
  const initiators = text.split(/[\s,;，；]+/).filter(Boolean);
  const areNames =
    initiators.length <= INITIATORS_MAX &&
    initiators.every((name) => iscsiNameSchema.safeParse(name).success);
  const usesChap = chap.user !== "" || chap.password !== "";
  const isWord = (name: keyof typeof chap) => chapWordSchema.safeParse(chap[name]).success;
  const hints = { user: t(present ? "keepHint" : "userHint"), password: t("passwordHint") };
  const fields = (
    <>
      <Field
        label={t("initiators")}
        hint={t("initiatorsHint")}
        error={areNames ? null : t("notNames", { max: INITIATORS_MAX })}
        required
      >
        <Input value={text} spellCheck={false} onChange={(event) => setText(event.target.value)} />
      </Field>
      {(["user", "password"] as const).map((name) => (
        <Field
          key={name}
          label={t(name)}
          hint={hints[name]}
          required={usesChap}
          error={chap[name] === "" || isWord(name) ? null : t("notWord")}
        >
          <Input
            type={name === "password" ? "password" : "text"}
            autoComplete={name === "password" ? "new-password" : "off"}
            value={chap[name]}
            onChange={(event) => setChap({ ...chap, [name]: event.target.value })}
          />
        </Field>
      ))}
    </>
  );
  const isComplete =
    initiators.length > 0 && areNames && (!usesChap || (isWord("user") && isWord("password")));
  return { fields, access: isComplete ? { initiators, secrets: usesChap ? { chap } : {} } : null };
}
