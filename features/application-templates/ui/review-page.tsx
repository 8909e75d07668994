"use client";
import { useTranslations } from "use-intl";
import { OwnerOrder } from "@/components/forms/owner-order";
import { ProblemView } from "@/components/operation/problem-view";
import type { ApplicationDraft } from "@/features/application-templates/model/application-draft";
import { type ApplicationPlan, plannedGroups } from "@/features/application-templates/model/application-plan";
import type { ClusterState } from "@/protocol/console-state";
import type { Problem } from "@/protocol/problem";

interface Props {
  cluster: ClusterState;
  draft: ApplicationDraft;
  plan: ApplicationPlan;
  /** Why the console refused the request; null: it did not. */
  problem: Problem | null;
  onChange: (change: Partial<ApplicationDraft>) => void;
}

/** The bytes that a check sends and expects are fixed by the template, and unreadable. */
const isProtocolDetail = (type: string, parameter: string): boolean =>
  type === "ocf:understudy:answer" && ["send", "expect"].includes(parameter);

/** The resources in their order, and the nodes that the group prefers. */
export function ReviewPage({ cluster, draft, plan, problem, onChange }: Props) {
  const t = useTranslations("application");
  return (
    <>
      {problem ? <ProblemView problem={problem} /> : null}
      {plannedGroups(plan).map((group) => (
        <section key={group.name}>
          <h3 className="font-medium">
            {t(group === plan.servers ? "reviewServers" : "reviewGroup", { name: group.name })}
          </h3>
          <ol aria-label={t("order")} className="list-decimal pl-5">
            {group.resources.map(({ name, type, parameters }) => (
              <li key={name} className="select-text break-words">
                <b className="font-medium">{name}</b> ({type}){" "}
                <span className="text-ink-soft">
                  {Object.entries(parameters)
                    .filter(([key]) => !isProtocolDetail(type, key))
                    .map(([key, value]) => `${key}=${value}`)
                    .join(", ")}
                </span>
              </li>
            ))}
          </ol>
        </section>
      ))}
      {plan.groups.length === 0 ? null : (
        <OwnerOrder
          nodes={Object.keys(cluster.nodes)}
          value={draft.preferredOwners}
          onChange={(preferredOwners) => onChange({ preferredOwners })}
        />
      )}
    </>
  );
}
