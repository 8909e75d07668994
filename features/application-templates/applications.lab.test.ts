import { triedApplications } from "@/features/application-templates/testing/tried-applications";
import { tryApplications } from "@/features/application-templates/testing/try-applications";

// applications.hosts.test.ts tries all of them.
tryApplications(
  triedApplications.filter(({ template }) => ["nginx", "script", "address"].includes(template)),
);
