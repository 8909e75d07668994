import { applicationPlan, requestFor } from "@/features/application-templates/model/application-plan";
import { completeDraft, emptySite } from "@/features/application-templates/testing/complete-draft";
import type { ConsoleClient } from "@/lab/stand/console-client";

/** Creates what New Application sends for nginx if a person enters only the name Web and an address. */
export async function createDefaultNginx(
  client: ConsoleClient,
  { id, address }: { id: string; address: string },
): Promise<void> {
  const site = { ...emptySite, subnet: address.replace(/\d+$/, "0/24") };
  const plan = applicationPlan(completeDraft("nginx", { name: "Web", address }, site), site);
  await client.operate({ ...requestFor(plan), clusterId: id });
}
