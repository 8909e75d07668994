import { createHash } from "node:crypto";
import { MINUTE_MS } from "@/common/time-units";
import { type AnswerOf, api, type EndpointName } from "@/protocol/api";
import type { AuditEntry } from "@/protocol/audit";
import type { auditActions } from "@/protocol/audit-actions";
import type { JoinToken } from "@/protocol/join-tokens";
import { idSchema } from "@/protocol/names";
import { type Operation, operationTypeSchema } from "@/protocol/operation";
import type { Problem } from "@/protocol/problem";
import type { AuditLog, AuditRecord } from "@/server/audit/audit-log";
import { maskedValues } from "@/server/audit/masked-values";
import { RepeatCounter } from "@/server/audit/repeat-counter";

const REFUSALS_PER_MINUTE = 30;

/** What is done at sign-in and around it, not through the API's table. */
export type SessionAction = Extract<
  (typeof auditActions)[number],
  | `session.${"sign-in" | "provider-sign-in" | "sign-out" | "second-factor" | "set-second-factor"}`
  | "session.confirm-by-provider"
  | "person.link-provider"
  | "person.join"
>;

/** A request as it came, before anything of it is believed. */
export interface Asked {
  endpoint: EndpointName;
  /** null: nobody is signed in. */
  user: string | null;
  /** The person who made the token, if a program asks. */
  person?: string;
  /** It has reached its handler. */
  isHandled?: boolean;
  /** The peer's. */
  address: string;
  params: Record<string, string>;
  /** The name of the object that the path identifies. */
  subject?: string;
  body: unknown;
}

/** Turns what people ask of the console, and what becomes of it, into entries of the audit. */
export class RequestAudit {
  readonly #strangers = new RepeatCounter(MINUTE_MS);
  readonly #refusals = new RepeatCounter(MINUTE_MS);
  readonly #runs = new RepeatCounter(10 * MINUTE_MS);
  readonly #reads = new RepeatCounter(60 * MINUTE_MS);

  /** @param nameOf the name of an object in a collection such as `people` */
  constructor(
    private readonly log: Pick<AuditLog, "record">,
    private readonly nameOf: (collection: string, id: string) => Promise<string | undefined> | undefined,
  ) {}

  /** Ask before the handler, which may rename or delete the object. */
  async subjectOf({ endpoint, params: { id } }: Asked): Promise<string | undefined> {
    const { audit, path } = api[endpoint];
    const [, collection] = /^\/api\/v1\/([\w-]+)\/\{id\}/.exec(path) ?? [];
    return audit && collection && id ? this.nameOf(collection, id) : undefined;
  }

  /** `answer`: what the handler answered. */
  async done(asked: Asked, answer: unknown): Promise<void> {
    const action = actionOf(asked);
    if (action === null) return;
    if (action === "run.read") return this.#read(asked);
    if (isRun(action)) return this.#ran(asked, action, null);
    const operation = aboutOperation.includes(asked.endpoint) ? (answer as Operation) : null;
    const made = idOf(fieldOf(answer, "id"));
    await this.log.record({
      ...whatOf(asked, action, { refused: false, answered: !operation && made ? { made } : {} }),
      ...(operation ? namedBy(operation) : {}),
      ...(asked.endpoint === "acceptInvitation" && byLink(answer as AnswerOf<"acceptInvitation">)),
      outcome: outcomeOf(asked.endpoint, operation),
      problem: null,
    });
  }

  /** Dialogs repeat a check until it passes, so equal requests share an entry. Each download has its own. */
  async #ran(asked: Asked, action: string, problem: string | null): Promise<void> {
    const { user, address, endpoint, params, body } = asked;
    const digest = createHash("sha256")
      .update(JSON.stringify([params, body]))
      .digest("base64");
    if (!("file" in api[endpoint]) && this.#runs.count(user, address, endpoint, digest, problem) > 1) return;
    const what = whatOf(asked, action, { refused: true });
    await this.log.record({ ...what, outcome: problem === null ? "succeeded" : "failed", problem });
  }

  async #read(asked: Asked): Promise<void> {
    const { user, endpoint, params } = asked;
    if (this.#reads.count(user, endpoint, params.id ?? null) > 1) return;
    const what = whatOf({ ...asked, body: { endpoint } }, "run.read", { refused: true });
    await this.log.record({ ...what, outcome: "succeeded", problem: null });
  }

  /** Everything that was refused, but for what was only looked for and is not there. */
  async refused(asked: Asked, { code: problem }: Problem): Promise<void> {
    const declared = actionOf(asked);
    const isRead = declared === null || declared === "run.read";
    if (isRead && !isAboutAccess(problem)) return;
    const action = isRead ? "console.read" : declared;
    const { user, address } = asked;
    if (user === null) return this.strangerRefused(address, action, problem, asked);
    // A program may have run before the failure, so the limit of refusals must not hide it.
    if (isRun(action) && asked.isHandled && !isAboutAccess(problem)) return this.#ran(asked, action, problem);
    const count = this.#refusals.count(asked.person ?? user);
    if (count <= REFUSALS_PER_MINUTE) {
      const what = whatOf(asked, action, { refused: true });
      await this.log.record({ ...what, outcome: "refused", problem });
    } else if (count === REFUSALS_PER_MINUTE + 1) {
      const what = { ...nothingNamed, user, address, action: "audit.throttle", values: "{}" };
      await this.log.record({ ...what, outcome: "refused", problem });
    }
  }

  /** How an operation that was accepted ended. */
  async operationEnded(operation: Operation): Promise<void> {
    const { state, type, approvedBy } = operation;
    if (state === "waiting" || state === "accepted" || state === "running") return;
    const problem = "problem" in operation ? operation.problem.code : null;
    await this.log.record({
      user: operation.requestedBy,
      address: "",
      action: type,
      reason: "",
      ...namedBy(operation),
      values: JSON.stringify(approvedBy === undefined ? {} : { approvedBy }),
      outcome: problem?.startsWith("approval.") ? "refused" : state,
      problem,
    });
  }

  /** Sign-in by a password or a provider, with its second factor; sign-out. `problem`: the code it was refused with. */
  async session(
    action: SessionAction,
    who: { user: string | null; address: string; tried?: string },
    problem: string | null,
  ): Promise<void> {
    const values = maskedValues(who.tried === undefined ? {} : { username: who.tried });
    // Who is made to wait may try ever other names: then the address alone counts.
    const stranger = problem === "sign-in.too-many" ? who.address : `${who.address} ${who.tried ?? who.user}`;
    if (problem !== null && this.#strangers.count(stranger, action, problem) > 1) return;
    await this.log.record({
      user: who.user,
      address: who.address,
      action,
      values,
      ...nothingNamed,
      outcome: problem === null ? "succeeded" : "refused",
      problem,
    });
  }

  /** A server joined by a join line, or was refused (`problem`). `token`: null where the line was not known. */
  async join(
    { hostname, address, token }: { hostname: string; address: string; token: JoinToken | null },
    problem: string | null,
  ): Promise<void> {
    const action = "server.join";
    const who = `${address} ${token?.id ?? "-"}`;
    if (problem !== null && this.#strangers.count(who, action, problem) > 1) return;
    const line = token && { id: token.id, madeBy: token.createdBy };
    await this.log.record({
      ...nothingNamed,
      user: null,
      address,
      action,
      subject: hostname,
      values: maskedValues({ line }),
      clusterId: token?.clusterId ?? null,
      outcome: problem === null ? "succeeded" : "refused",
      problem,
    });
  }

  async strangerRefused(address: string, action: string, problem: string, asked?: Asked): Promise<void> {
    if (this.#strangers.count(address, action, problem) > 1) return;
    const what = asked
      ? whatOf(asked, action, { refused: true })
      : { user: null, address, action, values: "{}", ...nothingNamed };
    await this.log.record({ ...what, outcome: "refused", problem });
  }
}

const nothingNamed = { clusterId: null, operationId: null, subject: "", reason: "" };

/** Endpoints whose answer is the operation they are about. */
const aboutOperation: EndpointName[] = [
  "requestOperation",
  ...(["approveOperation", "refuseOperation", "withdrawOperation"] as const),
  "cancelOperation",
  "acknowledgeEmergency",
];

const namedBy = ({ id, clusterId, subject }: Operation) => ({
  operationId: id,
  clusterId,
  subject: plain(subject),
});

const byLink = ({ name, renews }: AnswerOf<"acceptInvitation">) => ({
  user: name,
  subject: name,
  action: renews ? "person.set-password" : "person.join",
});

function outcomeOf(endpoint: EndpointName, operation: Operation | null): AuditEntry["outcome"] {
  if (endpoint !== "requestOperation") return "succeeded";
  return operation?.state === "waiting" ? "waiting" : "accepted";
}

/** The refusals that are about who asks, not about what is asked. */
const isAboutAccess = (code: string) => /^(sign-in|origin|access|confirmation)\./.test(code);

const isRun = (action: string) => action.startsWith("run.");

/** What a request is in the audit; null: it only looks. */
function actionOf({ endpoint, body }: Asked): string | null {
  const audited = api[endpoint].audit;
  if (audited !== "operation") return audited;
  const type = operationTypeSchema.safeParse(fieldOf(body, "type"));
  return type.success ? type.data : "operation.request";
}

function whatOf(
  asked: Asked,
  action: string,
  { refused, answered = {} }: { refused: boolean; answered?: object },
): Omit<AuditRecord, "outcome" | "problem"> {
  const { user, address, params, body } = asked;
  return {
    user,
    address,
    action,
    operationId: null,
    clusterId: clusterOf(asked),
    subject: plain(asked.subject ?? params.name) || subjectIn(body),
    values: maskedValues({ ...(typeof body === "object" ? body : {}), ...params, ...answered }, { refused }),
    reason: plain(fieldOf(body, "reason")),
  };
}

const clusterOf = ({ endpoint, params, body }: Asked) =>
  idOf(api[endpoint].path.startsWith("/api/v1/clusters/{id}") ? params.id : fieldOf(body, "clusterId"));

const fieldOf = (body: unknown, name: string): unknown =>
  typeof body === "object" && body !== null ? (body as Record<string, unknown>)[name] : undefined;

const idOf = (value: unknown): AuditEntry["clusterId"] => idSchema.safeParse(value).data ?? null;

/** The name of what a refused request was about, as far as it names one. */
function subjectIn(body: unknown): string {
  for (const name of ["device", "resource", "group", "node", "name"]) {
    const value = fieldOf(body, name);
    if (typeof value === "string") return plain(value);
  }
  return "";
}

/** A text that the database takes and a screen can show, whatever was sent. */
const plain = (value: unknown): string =>
  typeof value === "string" ? value.replace(/[\p{Cc}\p{Cs}]/gu, " ").slice(0, 500) : "";
