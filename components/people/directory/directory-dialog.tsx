"use client";
import { useEffect, useRef, useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { RefusedFields } from "@/components/forms/refused-fields";
import { ProblemView } from "@/components/operation/problem-view";
import { Act } from "@/components/people/act";
import { ConnectionFields } from "@/components/people/directory/connection-fields";
import { GroupRoles } from "@/components/people/directory/group-roles";
import { TestResult } from "@/components/people/directory/test-result";
import { usePeopleChange } from "@/components/people/people-queries";
import { PasswordAgainField } from "@/components/session/password-again-field";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Field, Input } from "@/components/ui/field";
import { closeDialog } from "@/components/verbs/dialog-request";
import { type DirectorySettings, type DirectoryTest, destinationOf } from "@/protocol/directory";

const usual: DirectorySettings = {
  kind: "active-directory",
  servers: [],
  security: "ldaps",
  authority: "",
  searchAccount: "",
  base: "",
  shortDomain: "",
  nameAttribute: "uid",
  groups: [{ group: "", clusterId: null, role: "viewer" }],
};

/** A test and a change read every person whom the directory has admitted. */
const seconds = 180;

/** The test is complete, and all people keep their roles. */
const isHarmless = ({ servers, problem, losing }: DirectoryTest): boolean =>
  servers.some((each) => !each.problem) && !problem && losing.length === 0;

/** Sets up, tests and removes sign-in with LDAP or Active Directory. */
export function DirectoryDialog({ saved }: { saved: DirectorySettings | null }) {
  const t = useTranslations("directory");
  const common = useTranslations("common");
  const [draft, setDraft] = useState(saved ?? usual);
  const [password, setPassword] = useState("");
  const [name, setName] = useState("");
  const settings = {
    ...draft,
    groups: draft.groups.filter(({ group }) => group.trim() !== ""),
  };
  const [warnedOf, setWarnedOf] = useState<DirectorySettings | null>(null);
  const isWarned = warnedOf === draft;
  const request = usePeopleChange(async (purpose: "test" | "save") => {
    const body = { ...settings, password: password || undefined };
    if (purpose === "test") return callApi("testDirectory", { body: { ...body, name }, seconds });
    if (saved && !isWarned) {
      const tested = await callApi("testDirectory", { body: { ...body, name: "" }, seconds });
      if (!isHarmless(tested)) {
        setWarnedOf(draft);
        return tested;
      }
    }
    await callApi("changeDirectory", { body, seconds });
    closeDialog();
    return null;
  });
  const outcome = useRef<HTMLFormElement>(null);
  useEffect(() => {
    if (request.data || request.error) outcome.current?.scrollIntoView({ block: "nearest" });
  }, [request.data, request.error]);
  /** A result is only true of what was tested. */
  const edit =
    <T,>(set: (value: T) => void) =>
    (value: T) => {
      set(value);
      setWarnedOf(null);
      if (!request.again.asked) request.reset();
    };
  const change = edit((part: Partial<DirectorySettings>) => setDraft({ ...draft, ...part }));
  const isPasswordKept = saved !== null && destinationOf(saved) === destinationOf(settings);
  const isComplete =
    settings.servers.length > 0 &&
    settings.searchAccount !== "" &&
    settings.base !== "" &&
    (isPasswordKept || password !== "");
  const disabled = !isComplete || !request.ready;
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("title")}
      width="large"
      footer={
        <>
          <Button
            look={isWarned ? "danger" : "primary"}
            disabled={disabled}
            onClick={() => void request.send("save")}
          >
            {t(isWarned ? "saveAnyway" : "save")}
          </Button>
          <Button onClick={closeDialog}>{common("cancel")}</Button>
        </>
      }
    >
      <form
        noValidate
        className="flex flex-col gap-4"
        onSubmit={(event) => {
          event.preventDefault();
          void request.send("test");
        }}
      >
        <RefusedFields value={request.problem?.detail.fields ?? {}}>
          <ConnectionFields
            draft={draft}
            onChange={change}
            password={password}
            isPasswordKept={isPasswordKept}
            onPassword={edit(setPassword)}
          />
          <GroupRoles rows={draft.groups} onChange={(groups) => change({ groups })} />
        </RefusedFields>
        <div className="flex items-end gap-2">
          <Field label={t("testName")} className="flex-1">
            <Input value={name} maxLength={255} onChange={({ target }) => edit(setName)(target.value)} />
          </Field>
          <Button type="submit" disabled={disabled}>
            {t(request.isPending ? "asking" : "test")}
          </Button>
        </div>
      </form>
      <form
        ref={outcome}
        className="mt-3"
        onSubmit={(event) => {
          event.preventDefault();
          void request.send(request.variables ?? "test");
        }}
      >
        {request.again.asked ? (
          <PasswordAgainField again={request.again} />
        ) : request.problem ? (
          <ProblemView problem={request.problem} />
        ) : null}
        {request.data ? <TestResult result={request.data} /> : null}
      </form>
      {saved ? <Removal /> : null}
    </Dialog>
  );
}

function Removal() {
  const t = useTranslations("directory");
  const remove = usePeopleChange(() => callApi("removeDirectory").then(closeDialog));
  return (
    <details className="mt-4 border-line border-t pt-3">
      <summary>{t("removeTitle")}</summary>
      <p className="my-2 text-ink-soft">{t("removeText")}</p>
      <Act change={remove} asked={undefined} look="danger" label={t("remove")} />
    </details>
  );
}
