"use client";
import { Check } from "lucide-react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { Button } from "@/components/ui/button";
import { openDialog } from "@/components/verbs/dialog-request";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { useRoleReason } from "@/components/verbs/use-role-reason";
import type { Attention } from "@/protocol/attention";
import { toProblem } from "@/protocol/problem";

const acknowledge = lazyDialog("acknowledge", () =>
  import("@/components/attention/acknowledge").then((m) => m.Acknowledge),
);

/** Acknowledges an item, marks a failover as read, or takes an acknowledgement back. */
export function AcknowledgeButton({ clusterId, item }: { clusterId: string; item: Attention }) {
  const t = useTranslations("attention.acknowledge");
  const notAllowed = useRoleReason("acknowledgeAttention", clusterId);
  const params = { id: clusterId };
  const showProblem = (thrown: unknown) => openDialog({ kind: "problem", problem: toProblem(thrown) });
  const act = () => {
    if (item.acknowledged)
      return callApi("withdrawAcknowledgement", { params, body: { item: item.id } }).catch(showProblem);
    if (item.kind === "failover")
      return callApi("acknowledgeAttention", { params, body: { item: item.id } }).catch(showProblem);
    return openDialog(acknowledge({ clusterId, item: item.id }));
  };
  return (
    <Button
      look="quiet"
      data-acknowledge={item.id}
      disabled={notAllowed !== null}
      title={notAllowed ?? undefined}
      onClick={() => void act()}
      className="max-sm:h-10 max-sm:px-2"
    >
      <Check size={16} className="sm:hidden" aria-hidden />
      <span className="max-sm:sr-only">
        {t(item.acknowledged ? "withdraw" : item.kind === "failover" ? "read" : "open")}
      </span>
    </Button>
  );
}
