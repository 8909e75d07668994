"use client";
import { ChevronDown } from "lucide-react";
import { useTranslations } from "use-intl";
import { useKindText } from "@/components/applications/use-kind-text";
import { useAge } from "@/components/console/use-age";
import type { ApplicationProps } from "@/components/feature-ui";
import { usePhrase } from "@/components/i18n/use-phrase";
import { LastFailover } from "@/components/list/last-failover";
import { StateBadge } from "@/components/state/state-badge";
import { VerdictBadge } from "@/components/state/verdict-badge";
import { Button } from "@/components/ui/button";
import { openMenuBelow } from "@/components/verbs/context-menu-request";
import { VerbButton } from "@/components/verbs/verb-button";
import { applicationState, verdictOf } from "@/protocol/application-health";

/** Name, state and protection of an application, and its commands. */
export function ApplicationHeader({ cluster, application }: ApplicationProps) {
  const t = useTranslations("applicationData.page");
  const states = useTranslations("states");
  const lists = useTranslations("lists");
  const phrase = usePhrase();
  const kindText = useKindText();
  const { name } = application;
  const main = cluster.groups[name];
  const age = useAge(main?.since);
  if (!main) return null;
  const place = { kind: "group", clusterId: cluster.id, name } as const;
  const verdict = verdictOf(cluster, name);
  const nodes = main.owner ?? main.nodes.toSorted().join(", ");
  const canMove = main.owner !== null || main.nodes.length < 2;
  const notes = [
    main.description,
    main.reason && phrase(main.reason),
    age && t("since", { state: states(`group.${main.state}`), age }),
    main.preferredOwners.length > 0 && lists("prefers", { nodes: main.preferredOwners.join(", ") }),
    main.lastFailover && lists("lastChange"),
  ];
  return (
    <header className="flex flex-col gap-1">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <h1 className="break-all font-semibold text-lg">{name}</h1>
        <span className="text-ink-soft empty:hidden">{kindText(application, main)}</span>
        <span className="inline-flex items-center gap-1.5">
          <StateBadge kind="application" state={applicationState(cluster, application)} since={main.since} />
          {nodes ? t("on", { nodes }) : null}
        </span>
        {verdict ? <VerdictBadge verdict={verdict} /> : null}
        <div className="flex flex-wrap gap-2 max-md:w-full md:ml-auto">
          {canMove ? (
            <VerbButton id="move-group" on={place}>
              {t("move")}
            </VerbButton>
          ) : null}
          <VerbButton
            id={main.state === "offline" || main.state === "failed" ? "bring-online" : "take-offline"}
            on={place}
          />
          <Button aria-haspopup="menu" onClick={({ currentTarget }) => openMenuBelow(currentTarget, [place])}>
            {t("more")} <ChevronDown size={13} aria-hidden />
          </Button>
        </div>
      </div>
      <p className="break-words text-ink-soft">
        {notes.filter(Boolean).join(" · ")}{" "}
        {main.lastFailover ? <LastFailover failover={main.lastFailover} /> : null}
      </p>
    </header>
  );
}
