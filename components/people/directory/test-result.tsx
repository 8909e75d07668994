"use client";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { ProblemView } from "@/components/operation/problem-view";
import { RefusalText } from "@/components/people/directory/refusal-text";
import { Badge } from "@/components/ui/badge";
import type { DirectoryTest } from "@/protocol/directory";

/** What each server answered, and which groups and role the person has. */
export function TestResult({ result: { servers, problem, person, losing } }: { result: DirectoryTest }) {
  const t = useTranslations("directory");
  return (
    <section aria-label={t("result")} aria-live="polite" className="flex select-text flex-col gap-2">
      {servers.map((each) =>
        each.problem ? (
          <ProblemView key={each.server} problem={each.problem} />
        ) : (
          <p key={each.server}>{t("serverWorks", { server: each.server })}</p>
        ),
      )}
      {problem ? <ProblemView problem={problem} /> : null}
      {person ? <Person person={person} /> : null}
      {losing.length > 0 ? (
        <p role="alert" className="text-bad">
          {t("losing", { count: losing.length })} {losing.join(", ")}
        </p>
      ) : null}
    </section>
  );
}

function Person({ person }: { person: NonNullable<DirectoryTest["person"]> }) {
  const t = useTranslations("directory");
  const people = useTranslations("people");
  const clusters = useConsole((state) => state.clusters);
  const { dn, groups, rights, refusal } = person;
  const roles = [
    ...(rights.console ? [`${t("wholeConsole")}: ${people(`role.${rights.console}`)}`] : []),
    ...Object.entries(rights.clusters).map(
      ([id, role]) => `${clusters?.[id]?.name ?? t("pastCluster")}: ${people(`role.${role}`)}`,
    ),
  ];
  return (
    <div className="flex flex-col gap-1 break-words">
      <p className="font-medium">{dn}</p>
      {refusal ? (
        <p className="text-bad">
          {t("noEntry")} <RefusalText refusal={refusal} />
        </p>
      ) : (
        <p>{t("entry", { roles: roles.join(", ") })}</p>
      )}
      <p className="text-ink-soft">{t("memberOf", { count: groups.length })}</p>
      <ul className="ml-4 text-xs">
        {groups
          .toSorted((a, b) => Number(b.mapped) - Number(a.mapped))
          .map((group) => (
            <li key={group.dn}>
              {group.dn} {group.mapped ? <Badge tone="good">{t("hasRole")}</Badge> : null}
            </li>
          ))}
      </ul>
    </div>
  );
}
