"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";
import { Field, Input } from "@/components/ui/field";
import { NumberField } from "@/components/ui/number-field";
import { VerbButton } from "@/components/verbs/verb-button";
import { chapWordSchema, ISCSI_PORT, iscsiNameSchema } from "@/protocol/iscsi-names";
import { ipAddressSchema } from "@/protocol/names";

const schemas = {
  address: ipAddressSchema,
  secondAddress: ipAddressSchema,
  target: iscsiNameSchema,
  user: chapWordSchema,
  password: chapWordSchema,
};
type Name = keyof typeof schemas;

/** Logs all nodes in to an iSCSI target. */
export function ConnectTarget({ clusterId }: { clusterId: string }) {
  const t = useTranslations("sharedDisks.connect");
  const [values, setValues] = useState({
    address: "",
    secondAddress: "",
    target: "",
    user: "",
    password: "",
  });
  const [port, setPort] = useState(ISCSI_PORT);
  const value = (name: Name) => values[name].trim();
  const usesChap = value("user") !== "" || value("password") !== "";
  const required = { address: true, secondAddress: false, target: false, user: usesChap, password: usesChap };
  const isValid = (name: Name) =>
    value(name) === "" ? !required[name] : schemas[name].safeParse(value(name)).success;
  const isComplete = (Object.keys(schemas) as Name[]).every(isValid) && !Number.isNaN(port);
  const secrets = usesChap ? { chap: { user: value("user"), password: value("password") } } : {};
  const field = (name: Name, hint?: string) => (
    <Field
      label={t(`label.${name}`)}
      hint={hint}
      required={required[name]}
      error={value(name) === "" || isValid(name) ? null : t(`invalid.${name}`)}
    >
      <Input
        type={name === "password" ? "password" : "text"}
        autoComplete={name === "password" ? "new-password" : "off"}
        spellCheck={false}
        value={values[name]}
        onChange={(event) => setValues({ ...values, [name]: event.target.value })}
      />
    </Field>
  );
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      next={() => <VerbButton id="new-shared-disk" on={{ kind: "storage", clusterId }} />}
      draft={
        isComplete
          ? {
              type: "iscsi.connect",
              clusterId,
              address: value("address"),
              secondAddress: value("secondAddress") || null,
              port,
              target: value("target") || null,
              secrets,
            }
          : null
      }
    >
      <p>{t("text")}</p>
      {field("address")}
      {field("secondAddress", t("secondHint"))}
      <NumberField
        label={t("label.port")}
        value={port}
        min={1}
        max={65_535}
        error={t("invalid.port")}
        onChange={setPort}
      />
      {field("target", t("targetHint"))}
      {field("user", t("userHint"))}
      {field("password", t("passwordHint"))}
    </OperationForm>
  );
}
