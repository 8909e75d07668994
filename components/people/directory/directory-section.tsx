"use client";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useInstant } from "@/components/i18n/use-instant";
import { ProblemView } from "@/components/operation/problem-view";
import { useDirectory, usePeopleChange } from "@/components/people/people-queries";
import { Button } from "@/components/ui/button";
import { Spinner } from "@/components/ui/spinner";
import { openDialog } from "@/components/verbs/dialog-request";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { toProblem } from "@/protocol/problem";

const directoryDialog = lazyDialog("directory", () =>
  import("@/components/people/directory/directory-dialog").then((m) => m.DirectoryDialog),
);

/** Whether people sign in with LDAP or Active Directory, and when their rights were last checked there. */
export function DirectorySection() {
  const t = useTranslations("directory");
  const at = useInstant();
  const { data, error } = useDirectory();
  const check = usePeopleChange(() => callApi("checkDirectory"));
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data) return <Spinner />;
  const { settings, lastCheck } = data;
  const problem = check.problem ?? lastCheck?.problem;
  return (
    <section aria-label={t("title")} className="flex flex-col gap-2">
      <h2 className="font-medium">{t("title")}</h2>
      {settings ? (
        <p>
          {t(`kinds.${settings.kind}`)}: {settings.servers.join(", ")}
          <span className="block text-ink-soft">
            {lastCheck
              ? t(lastCheck.problem ? "checkFailed" : "checked", { at: at(lastCheck.at) })
              : t("notChecked")}
          </span>
        </p>
      ) : (
        <p className="text-ink-soft">{t("off")}</p>
      )}
      {problem ? <ProblemView problem={problem} /> : null}
      <div className="flex gap-2">
        <Button onClick={() => openDialog(directoryDialog({ saved: settings }))}>
          {t(settings ? "change" : "setUp")}
        </Button>
        {settings ? (
          <Button disabled={!check.ready} onClick={() => void check.send(undefined)}>
            {t("checkNow")}
          </Button>
        ) : null}
      </div>
    </section>
  );
}
