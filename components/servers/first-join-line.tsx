"use client";
import { useTranslations } from "use-intl";
import { Queries } from "@/components/console/queries";
import { JoinLine } from "@/components/servers/join-line";
import { useJoinTokens } from "@/components/servers/join-queries";
import { useRoleReason } from "@/components/verbs/use-role-reason";

/** The line that joins the first server, on the page instead of in a dialog. */
export function FirstJoinLine() {
  const t = useTranslations("dashboard");
  if (useRoleReason("createJoinToken", null)) return <p>{t("emptyForViewers")}</p>;
  return (
    <Queries>
      <p>{t("emptyText")}</p>
      <Line />
    </Queries>
  );
}

/** A reload must not create one more valid line. */
function Line() {
  const { data, isPending } = useJoinTokens(0);
  return isPending ? null : (
    <JoinLine atOnce={!data?.some(({ usesLeft, expiresAt }) => usesLeft > 0 && expiresAt > Date.now())} />
  );
}
