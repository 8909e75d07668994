import { triedApplications } from "@/features/application-templates/testing/tried-applications";
import { tryApplications } from "@/features/application-templates/testing/try-applications";

// `npm run test:applications` tries all of them.
tryApplications(
  triedApplications.filter(({ template }) => ["nginx", "script", "address"].includes(template)),
);
