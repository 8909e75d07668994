import { perObject } from "@/common/remember";
import type { OperationRequest } from "@/protocol/operation";
import type { Access } from "@/server/access/access";
import type { AgentHub } from "@/server/agents/agent-hub";
import type { ServerRegistry } from "@/server/agents/server-registry";
import type { Approvals } from "@/server/approvals/approvals";
import type { AuditLog } from "@/server/audit/audit-log";
import type { Clusters } from "@/server/clusters/clusters";
import type { Config, FeatureSettings } from "@/server/config";
import type { Database } from "@/server/database/database";
import type { StateRecorder } from "@/server/history/state-recorder";
import type { PeopleParts } from "@/server/http/people-handlers";
import type { ApiTokens } from "@/server/identity/api-tokens";
import type { JoinTokens } from "@/server/identity/join-tokens";
import type { LiveState } from "@/server/live/live-state";
import type { Log } from "@/server/log";
import type { OperationReader } from "@/server/operations/engine/operation-reader";
import type { Operations } from "@/server/operations/engine/operations";

/** The parts of the console that API handlers and features use. */
export interface FeatureParts {
  version: string;
  /** Where the console keeps its data and for how long, which hosts its backups may be sent to, and its outgoing proxy. */
  data: Pick<Config, "dataDir" | "databaseUrl" | "secretsKeyFile" | "backupHosts" | "history" | "proxy">;
  log: Log;
  /** Encrypts secrets in the database. */
  secretsKey: Buffer;
  /** Settings of features. */
  settings: FeatureSettings;
  database: Database;
  hub: AgentHub;
  servers: ServerRegistry;
  tokens: JoinTokens;
  apiTokens: ApiTokens;
  live: LiveState;
  /** `request` checks no rights: it is for what the console does by itself. */
  operations: OperationReader & Pick<Operations, "cancel" | "changeOf" | "judge" | "request">;
  /** Requests an operation for the person who scheduled it, with the rights that person has now. @throws ProblemError */
  requestFor(request: OperationRequest, user: string): Promise<unknown>;
  approvals: Approvals;
  clusters: Clusters;
  recorder: StateRecorder;
  audit: AuditLog;
  access: Access;
  people: PeopleParts;
  /** What people call the identity provider; null: none is set up. */
  provider: string | null;
}

/** The parts of the console that operations of features use, besides those of every executor. */
export type FeatureOperationParts = Pick<
  FeatureParts,
  "database" | "hub" | "clusters" | "live" | "data" | "version" | "log" | "settings"
> & {
  /** Disconnects the agents of these servers and refuses them for `ms`. */
  disconnectFor(serverIds: readonly string[], ms: number): void;
};

/** For an object that a feature's handlers and its background work share. Tests run several consoles in one process. */
export const oncePerConsole = <Shared>(create: (parts: FeatureParts) => Shared) => perObject(create);
