import { api } from "@/protocol/api";

const ofEndpoints = Object.values(api)
  .map(({ audit }) => audit)
  .filter((action) => action !== null && action !== "operation");

/** What people do besides operations, which are recorded by their type. */
export const auditActions = [
  ...new Set(ofEndpoints),
  "server.join",
  "emergency.start",
  "run.approve-maintenance",
  "schedule.drop",
  "schedule.fail",
  "audit.throttle",
  "session.sign-in",
  "session.provider-sign-in",
  "session.sign-out",
  "session.second-factor",
  "session.set-second-factor",
  "session.confirm-by-provider",
  "person.link-provider",
  "person.set-password",
  "directory.grant",
  "directory.revoke",
  "console.read",
  "console.watch",
] as const;
