import { z } from "zod";
import type { EndpointName } from "@/protocol/api";
import { type DangerKind, dangerKindSchema } from "@/protocol/danger";
import { type OperationRequest, type OperationType, operationTypeSchema } from "@/protocol/operation";
import { problemError } from "@/protocol/phrase";
import { type Need, type Role, suffices } from "@/protocol/role-order";
import { endpointRules, type OperationRule, operationRules, type Rule } from "@/server/access/access-table";
import type { DangerParts } from "@/server/access/dangers";
import { circumstancesOf } from "@/server/access/outcomes";
import type { Caller } from "@/server/identity/caller";

/** For so long a password given again counts. */
export const CONFIRMED_MS = 5 * 60_000;

const requestHeadSchema = z.object({
  type: operationTypeSchema,
  clusterId: z.string().nullish().catch(null),
});

export interface AccessParts extends DangerParts {
  /** The cluster a joined server is in; null: in none, or no such server. */
  clusterOfServer(serverId: string): string | null;
  /** The cluster an operation was about; null: none, or no such operation. */
  clusterOfOperation(id: string): Promise<string | null>;
}

/** As much of who asks as a role is judged by. */
export interface RoleHolder {
  user: Pick<Caller["user"], "name" | "rights">;
}

interface Addressed {
  params: Record<string, unknown>;
  query: Record<string, unknown>;
}

/** Decides by access-table.ts whether somebody may do something; what is not allowed there is refused. */
export class Access {
  constructor(private readonly parts: AccessParts) {}

  /** @throws ProblemError `access.refused` */
  async requireEndpoint(name: EndpointName, by: Caller, { params, query }: Addressed): Promise<void> {
    const rule = endpointRules[name];
    if (rule === "anyone" || rule === "signed-in" || rule === "by-request") return;
    if (rule === "confirmed") return requireConfirmed(by);
    const id = String(params.id);
    const isOwn = rule.on === "person" && id === by.user.id;
    if (!isOwn) await this.#requireRule(rule, by, id, query);
    if (rule.confirmed) requireConfirmed(by);
  }

  async #requireRule(
    rule: Extract<Rule, { role: Role }>,
    by: Caller,
    id: string,
    query: Addressed["query"],
  ): Promise<void> {
    const about = {
      console: () => null,
      person: () => null,
      cluster: () => id,
      server: () => this.parts.clusterOfServer(id),
      operation: () => this.parts.clusterOfOperation(id),
      queried: () => (typeof query.clusterId === "string" ? query.clusterId : null),
    };
    const clusterId = await about[rule.on]();
    this.require(by, { role: rule.role, on: clusterId === null ? "console" : "cluster" }, clusterId);
  }

  /**
   * Whether the operation may be asked for by this one, now: the role, and for what is dangerous a reason and a password
   * given again not long ago. Returns its dangers.
   * @throws ProblemError `access.refused` | `input.invalid` | `confirmation.needed`
   */
  async requireOperation(by: Caller, request: OperationRequest): Promise<DangerKind[]> {
    this.requireRole(by, request);
    const { dangerous } = operationRules[request.type] as OperationRule<OperationType>;
    if (!dangerous) return [];
    const circumstances = await circumstancesOf(request, this.parts);
    const dangers = dangerKindSchema.options.filter((kind) => dangerous[kind]?.(request, circumstances));
    if (dangers.length === 0) return [];
    if (!("reason" in request) || request.reason.trim() === "") throw reasonNeeded();
    requireConfirmed(by);
    return dangers;
  }

  /**
   * The role alone: of who approves it, and of who asked for it before and is not there now (as it is by then).
   * @throws ProblemError `access.refused`
   */
  requireRole(by: RoleHolder, request: OperationRequest): void {
    const clusterId = clusterOf(request);
    // First, because `needOf` applies the request's edits: only those who may edit cause that work.
    this.requireRoleFor(by, request.type, clusterId);
    this.require(by, this.needOf(request), clusterId);
  }

  /** Requires the role for operations of this type, for example to cancel one. @throws ProblemError `access.refused` */
  requireRoleFor(by: RoleHolder, type: OperationType, clusterId: string | null): void {
    const { role, on } = operationRules[type];
    this.require(by, { role, on: clusterId === null ? "console" : on }, clusterId);
  }

  /** The same before the request is parsed, so that only those who may ask cause that work. @throws ProblemError `access.refused` */
  requireRoleForBody(by: RoleHolder, body: unknown): void {
    const { data } = requestHeadSchema.safeParse(body);
    if (data) this.requireRoleFor(by, data.type, data.clusterId ?? null);
  }

  /** Whether somebody has that role. */
  mayAsk({ user }: { user: Pick<Caller["user"], "rights"> }, request: OperationRequest): boolean {
    return suffices(user.rights, this.needOf(request), clusterOf(request));
  }

  /** The role that a request needs, given the cluster's current definition. */
  needOf(request: OperationRequest): Need {
    const { role, on, beyond } = operationRules[request.type] as OperationRule<OperationType>;
    const definition = beyond && this.parts.definition(clusterOf(request) ?? "");
    return { role, on: definition && beyond(request, definition) ? "console" : on };
  }

  /** That all these servers are in clusters where one is administrator. @throws ProblemError `access.refused` */
  requireServers(by: Caller, serverIds: readonly string[]): void {
    for (const id of serverIds.length > 0 ? serverIds : [""]) {
      const clusterId = this.parts.clusterOfServer(id);
      this.require(by, { role: "administrator", on: clusterId === null ? "console" : "cluster" }, clusterId);
    }
  }

  /** @throws ProblemError `access.refused` */
  require({ user }: RoleHolder, need: Need, clusterId: string | null): void {
    if (suffices(user.rights, need, clusterId)) return;
    throw problemError({
      code: need.on === "cluster" ? "access.refused-cluster" : "access.refused",
      params: { role: need.role, user: user.name },
    });
  }
}

const clusterOf = (request: OperationRequest) => ("clusterId" in request ? request.clusterId : null);

/**
 * The password was given again not long ago; a program was trusted with that when its token was made.
 * @throws ProblemError `confirmation.needed` | `confirmation.needed-at-provider` | `access.token-not-dangerous`
 */
export function requireConfirmed(by: Caller): void {
  if (by.via === "token") {
    if (!by.dangerous) throw tokenMayNot();
    return;
  }
  if (by.confirmedAt !== null && by.confirmedAt + CONFIRMED_MS >= Date.now()) return;
  throw by.user.password ? confirmationNeeded() : signInAgainNeeded();
}

const reasonNeeded = () =>
  problemError({ code: "reason.needed", detail: { fields: { reason: "value.empty" } } });

export const confirmationNeeded = () => problemError({ code: "confirmation.needed" });

/** For who has no password here. */
const signInAgainNeeded = () => problemError({ code: "confirmation.needed-at-provider" });

const tokenMayNot = () => problemError({ code: "access.token-not-dangerous" });
