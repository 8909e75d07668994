import { describe } from "vitest";
import { triedApplications } from "@/features/application-templates/testing/tried-applications";
import { tryApplications } from "@/features/application-templates/testing/try-applications";

describe.each(triedApplications)("$template", (tried) => tryApplications([tried]));
