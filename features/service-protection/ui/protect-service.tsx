"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi, INSPECTION_SECONDS } from "@/components/console/api-client";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Spinner } from "@/components/ui/spinner";
import { closeDialog } from "@/components/verbs/dialog-request";
import { ProtectionWizard } from "@/features/service-protection/ui/protection-wizard";
import { toProblem } from "@/protocol/problem";

/** Opens the wizard once the server has listed its services. */
export function ProtectService({ serverId, serviceId }: { serverId: string; serviceId: string }) {
  const t = useTranslations();
  const { data, error } = useQuery({
    queryKey: ["services-to-protect", serverId],
    queryFn: ({ signal }) =>
      callApi("listServerServices", { params: { id: serverId }, signal, seconds: INSPECTION_SECONDS }),
    retry: false,
    gcTime: 0,
    staleTime: Number.POSITIVE_INFINITY,
  });
  if (data) return <ProtectionWizard serverId={serverId} found={data.services} serviceId={serviceId} />;
  const footer = <Button onClick={closeDialog}>{t("dialogs.close")}</Button>;
  return (
    <Dialog open onClose={closeDialog} title={t("serviceProtection.title")} footer={footer}>
      {error ? <ProblemView problem={toProblem(error)} /> : <Spinner />}
    </Dialog>
  );
}
