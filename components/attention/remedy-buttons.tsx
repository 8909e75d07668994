"use client";
import { useContext } from "react";
import { remedyAction, settingVerbs } from "@/components/attention/remedy-action";
import { useRemedyLabel } from "@/components/attention/remedy-label";
import { usePast } from "@/components/console/past-moment";
import { TopicButton } from "@/components/help/topic-button";
import { Button } from "@/components/ui/button";
import { useRoleReason } from "@/components/verbs/use-role-reason";
import { useRunVerb } from "@/components/verbs/use-run-verb";
import { draftOf } from "@/components/verbs/verb";
import { VerbButton } from "@/components/verbs/verb-button";
import { VerbTableContext } from "@/components/verbs/verb-table-context";
import type { AttentionRemedy } from "@/protocol/attention";
import type { ClusterState } from "@/protocol/console-state";

const TOUCH = "max-sm:h-10 max-sm:flex-auto";

interface Props {
  /** null: they are about the console itself, and open its settings. */
  cluster: ClusterState | null;
  remedies: readonly AttentionRemedy[];
}

/** One button for each remedy, the best one first. */
export function RemedyButtons({ cluster, remedies }: Props) {
  const label = useRemedyLabel();
  return remedies.map((remedy) => {
    const key = JSON.stringify(remedy);
    if (remedy.do === "show-help")
      return (
        <TopicButton key={key} topic={remedy.topic} data-remedy={remedy.do} className={TOUCH}>
          {label(remedy)}
        </TopicButton>
      );
    if (cluster) return <RemedyButton key={key} cluster={cluster} remedy={remedy} />;
    return remedy.do === "configure" ? (
      <VerbButton key={key} id={settingVerbs[remedy.what]}>
        {label(remedy)}
      </VerbButton>
    ) : null;
  });
}

function RemedyButton({
  cluster,
  remedy,
}: {
  cluster: ClusterState;
  remedy: Parameters<typeof remedyAction>[0];
}) {
  const label = useRemedyLabel();
  const run = useRunVerb();
  const verbs = useContext(VerbTableContext);
  // Nothing can be commanded while the screen shows the past.
  const past = usePast();
  const action = remedyAction(remedy, cluster);
  const asked = action.do === "verb" ? verbs.find(({ id }) => id === action.id)?.asks : draftOf(action)?.type;
  const notAllowed = useRoleReason(asked ?? null, cluster.id);
  return (
    <Button
      data-remedy={remedy.do}
      disabled={notAllowed !== null || (past !== null && action.do !== "go")}
      title={notAllowed ?? undefined}
      onClick={() => run(action)}
      className={TOUCH}
    >
      {label(remedy)}
    </Button>
  );
}
