import type { DangerKind, Emergency } from "@/protocol/danger";
import type { Operation, OperationRequest, WaitingOperation } from "@/protocol/operation";
import { problemError } from "@/protocol/phrase";
import type { Access } from "@/server/access/access";
import {
  APPROVAL_WAIT_MS,
  askerMayNot,
  expired,
  isEmergency,
  nobodyElse,
  notReleased,
  notYours,
  refused,
  requireKeepable,
  requireSecondPerson,
  withdrawn,
} from "@/server/approvals/approval-rules";
import type { ReportEmergency } from "@/server/approvals/report-emergency";
import type { StoredCluster } from "@/server/clusters/definition-store";
import type { ApiTokens } from "@/server/identity/api-tokens";
import { type Caller, personBehind } from "@/server/identity/caller";
import type { People } from "@/server/identity/people";
import type { SignedIn } from "@/server/identity/standing-sessions";
import { noOpenEmergency } from "@/server/operations/engine/operation-problems";
import type { Operations } from "@/server/operations/engine/operations";

export interface Approvals {
  /** The way in for every operation that is asked for: begun, or held until a second person approves it. @throws ProblemError */
  ask(request: OperationRequest, by: Caller): Promise<Operation>;
  approve(id: string, by: SignedIn): Promise<Operation>;
  refuse(id: string, reason: string, by: SignedIn): Promise<Operation>;
  withdraw(id: string, by: Caller): Promise<Operation>;
  /** Confirms that a second person has seen an emergency and its result. */
  acknowledge(id: string, by: SignedIn): Promise<Operation>;
  /** Ends what nobody approved in time. */
  expire(operations: readonly Operation[], now: number): Promise<void>;
}

/** On clusters that require it, a dangerous operation waits for a second person. An emergency starts, and is reported. */
export function createApprovals(parts: {
  operations: Operations;
  access: Pick<Access, "requireOperation" | "requireRole" | "mayAsk" | "needOf" | "require">;
  people: Pick<People, "list" | "rightsOf">;
  tokens: Pick<ApiTokens, "holder">;
  /** undefined: there is no such cluster. */
  settingsOf: (clusterId: string) => Pick<StoredCluster, "approval" | "emergencies"> | undefined;
  report: ReportEmergency;
}): Approvals {
  const { operations, access, people, tokens, settingsOf, report } = parts;

  /** Somebody besides this one who may sign in could approve it. */
  async function requireAnother(request: OperationRequest, person: string): Promise<void> {
    const others = (await people.list()).filter(
      ({ name, disabledAt }) => disabledAt === null && name !== person,
    );
    if (!others.some(({ rights }) => access.mayAsk({ user: { rights } }, request))) throw nobodyElse();
  }

  /** Who asked may by now still do it: nobody's rights outlive them. */
  async function requireAsker(
    { request, requestedBy }: WaitingOperation,
    { person, tokenId }: { person: string; tokenId: string | null },
  ): Promise<void> {
    const rights = tokenId ? (await tokens.holder(tokenId))?.user.rights : await people.rightsOf(person);
    if (!rights || !access.mayAsk({ user: { rights } }, request)) throw askerMayNot(requestedBy);
  }

  /** One that waits, on which this one may decide. */
  async function decidable(id: string, by: SignedIn) {
    const found = await operations.waiting(id);
    access.requireRole(by, found.operation.request);
    requireSecondPerson(found.operation, found.asker.person, by.user.name, Date.now());
    return found;
  }

  async function startEmergency(request: OperationRequest, dangers: DangerKind[], by: Caller) {
    const reason = "reason" in request ? request.reason : "";
    const emergency: Emergency = { dangers, reason, person: personBehind(by), need: access.needOf(request) };
    const operation = await operations.request(request, by.user.name, emergency);
    // A repeated request gets the operation of the first, which has been reported.
    if (operation.emergency === emergency) await report(operation, emergency);
    return operation;
  }

  return {
    async ask(request, by) {
      const dangers = await access.requireOperation(by, request);
      const settings = "clusterId" in request ? settingsOf(request.clusterId ?? "") : undefined;
      const person = personBehind(by);
      if (settings?.approval && request.type === "cluster.release") throw notReleased();
      if (request.type === "cluster.approval" && request.on) await requireAnother(request, person);
      if (!settings?.approval || dangers.length === 0) return operations.request(request, by.user.name);
      if (isEmergency(dangers, settings.emergencies)) return startEmergency(request, dangers, by);
      requireKeepable(request);
      await requireAnother(request, person);
      return operations.hold(request, by.user.name, {
        person,
        tokenId: by.via === "token" ? by.tokenId : null,
        expiresAt: Date.now() + APPROVAL_WAIT_MS,
      });
    },

    async approve(id, by) {
      const { operation, asker } = await decidable(id, by);
      await requireAsker(operation, asker);
      return operations.release(operation, by.user.name);
    },

    async refuse(id, reason, by) {
      const { operation } = await decidable(id, by);
      return operations.drop(operation, refused(by.user.name, reason.trim()));
    },

    async withdraw(id, by) {
      const { operation, asker } = await operations.waiting(id);
      if (personBehind(by) !== asker.person) throw notYours();
      return operations.drop(operation, withdrawn(by.user.name));
    },

    async acknowledge(id, by) {
      const operation = await operations.get(id);
      const { emergency, clusterId } = operation;
      if (!emergency) throw noOpenEmergency();
      access.require(by, emergency.need, clusterId);
      if (by.user.name === emergency.person) throw problemError({ code: "emergency.own" });
      if (!("endedAt" in operation)) throw problemError({ code: "emergency.running" });
      return operations.acknowledge(operation, by.user.name);
    },

    async expire(all, now) {
      for (const operation of all)
        if (operation.state === "waiting" && operation.expiresAt <= now)
          await operations.drop(operation, expired);
    },
  };
}
