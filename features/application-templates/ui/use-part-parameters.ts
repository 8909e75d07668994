"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { firstQuestions } from "@/components/forms/first-questions";
import { parameterErrors } from "@/components/forms/metadata-parameters";
import type {
  ApplicationDraft,
  ApplicationSite,
} from "@/features/application-templates/model/application-draft";
import { parameterFaults } from "@/features/application-templates/model/application-faults";
import { templateOf } from "@/features/application-templates/templates/all";
import { useFaultText } from "@/features/application-templates/ui/use-fault-text";

/** The type of the application's first part if it is a resource agent, which has parameters; empty: it has none. */
export const agentTypeOf = ({ template, system }: Pick<ApplicationDraft, "template" | "system">): string => {
  const type = templateOf(template, system).parts[0]?.type ?? "";
  return type.startsWith("ocf:") ? type : "";
};

/** What the agent of the application asks for, and what is wrong with the answers. */
export function usePartParameters(clusterId: string, draft: ApplicationDraft, site: ApplicationSite) {
  const t = useTranslations("application");
  const forms = useTranslations("forms");
  const faultText = useFaultText();
  const type = agentTypeOf(draft);
  const metadata = useQuery({
    queryKey: ["resource-type", clusterId, type],
    queryFn: () => callApi("describeResourceType", { params: { id: clusterId, type } }),
    enabled: type !== "",
    retry: false,
  });
  const wrong = metadata.data ? parameterErrors(metadata.data, draft.parameters) : {};
  const errors: Record<string, string> = {};
  for (const [parameter, fault] of Object.entries(parameterFaults(draft, site)))
    errors[parameter] = faultText(fault) ?? "";
  for (const [parameter, why] of Object.entries(wrong)) errors[parameter] = forms(why);
  const [first] = Object.entries(errors);
  const nameOf = (parameter: string) => {
    const question = firstQuestions[type]?.find((each) => each.parameter === parameter);
    return question ? forms(`questions.${question.label}`) : parameter;
  };
  const fault = first ? t("ofParameter", { name: nameOf(first[0]), fault: first[1] }) : null;
  /** Why the wizard cannot continue; null: it can. */
  const blocked = type === "" ? null : metadata.data ? fault : t("parametersUnknown");
  return { type, metadata, errors, blocked };
}
