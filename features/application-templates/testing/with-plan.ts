import type { ApplicationPlan } from "@/features/application-templates/model/application-plan";
import { applicationOperations } from "@/features/application-templates/protocol";
import { withGroups } from "@/features/application-templates/server/with-groups";
import type { Definition } from "@/protocol/definition";

const [, { request: create }] = applicationOperations;

/** The definition after the console has accepted the wizard's request. */
export const withPlan = (definition: Definition, plan: ApplicationPlan): Definition =>
  withGroups(definition, create.pick({ groups: true, joins: true, servers: true }).parse(plan));
