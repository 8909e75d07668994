import type { WizardHosting } from "@/components/wizard/wizard-hosting";
import { cloudIsAnswered } from "@/features/cloud/ui/cloud-draft";
import { CloudPage } from "@/features/cloud/ui/cloud-page";
import { ProviderChoice } from "@/features/cloud/ui/provider-choice";

export const cloudWizard: WizardHosting = {
  Choice: ProviderChoice,
  Page: CloudPage,
  isAnswered: cloudIsAnswered,
};
