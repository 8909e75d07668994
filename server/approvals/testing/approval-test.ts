import { randomUUID } from "node:crypto";
import { expect } from "vitest";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

type ClusterRole = "viewer" | "operator" | "administrator";

/**
 * A console with people of different roles and a cluster. Its agents are not connected, so every operation fails as soon as
 * it starts: the tests only check that it was started.
 */
export class ApprovalTest {
  /** Cookies of people by their names. */
  readonly people: Record<string, string>;

  private constructor(
    readonly console: ConsoleUnderTest,
    readonly clusterId: string,
    readonly admin: string,
  ) {
    this.people = { admin };
  }

  static async start(): Promise<ApprovalTest> {
    const tested = await ConsoleUnderTest.start();
    const admin = await tested.signIn();
    await tested.confirmAll();
    const { clusterId } = await joinedCluster(tested, admin);
    return new ApprovalTest(tested, clusterId, admin);
  }

  /** Adds people, and requires a second person's approval from now on. */
  async requireApproval(): Promise<void> {
    for (const [name, role] of [
      ["ann", "administrator"],
      ["bob", "administrator"],
      ["olga", "operator"],
      ["vic", "viewer"],
    ] as const)
      this.people[name] = await this.console.addPerson(this.admin, name, this.rightsOn(role));
    await this.console.confirmAll();
    const { body } = await this.ask("ann", { type: "cluster.approval", on: true });
    expect((await this.ended(body.id)).state).toBe("succeeded");
    await this.switched(true);
  }

  rightsOn = (role: ClusterRole) => ({ console: null, clusters: { [this.clusterId]: role } });

  /** `who`: a person's name, or a cookie or token. */
  call = (who: string, method: string, path: string, body?: unknown) =>
    this.console.call(method, path, this.people[who] ?? who, body);

  ask = (who: string, request: object) =>
    this.call(who, "POST", "/api/v1/operations", {
      id: randomUUID(),
      clusterId: this.clusterId,
      ...request,
    });

  /** Requests an operation that has to wait for approval. */
  async waits(who: string, request: object = fence()): Promise<string> {
    const { status, body } = await this.ask(who, request);
    expect([status, body.state], JSON.stringify(body)).toEqual([202, "waiting"]);
    return body.id;
  }

  decide = (
    who: string,
    id: string,
    what: "approval" | "refusal" | "withdrawal" | "cancellation" | "acknowledgement",
    body: object = {},
  ) => this.call(who, "POST", `/api/v1/operations/${id}/${what}`, body);

  operation = async (id: string) => (await this.call(this.admin, "GET", `/api/v1/operations/${id}`)).body;

  ended = (id: string) =>
    eventually("the end of the operation", async () => {
      const now = await this.operation(id);
      return ["succeeded", "failed", "unknown"].includes(now.state) ? now : null;
    });

  /** One change at a time runs on a cluster. */
  idle = () =>
    eventually("no running operation", async () => {
      const { body } = await this.call(this.admin, "GET", `/api/v1/operations?clusterId=${this.clusterId}`);
      return body.every(({ state }: { state: string }) => state !== "accepted" && state !== "running");
    });

  switched = (on: boolean) =>
    eventually(`approval ${on ? "on" : "off"}`, async () => {
      const { body } = await this.call(this.admin, "GET", "/api/v1/state");
      return body.state.clusters[this.clusterId].approval === on;
    });

  /** Entries of the audit: the request, the decision, and the result. */
  entriesOf = (id: string) =>
    eventually("three entries in the audit", async () => {
      const { body } = await this.call(this.admin, "GET", "/api/v1/audit");
      const entries = body.entries
        .filter(({ operationId }: { operationId: string }) => operationId === id)
        .map(({ user, action, outcome, problem, reason, values }: Record<string, string>) => ({
          user,
          action,
          outcome,
          problem,
          reason,
          values: JSON.parse(values ?? "{}"),
        }));
      return entries.length === 3 ? entries : null;
    });

  /** Disables or enables people. Enabled ones have to sign in again. */
  async disable(names: readonly string[], disabled: boolean): Promise<void> {
    const { body } = await this.call(this.admin, "GET", "/api/v1/people");
    for (const name of names) {
      const { id } = body.find((each: { name: string }) => each.name === name);
      await this.call(this.admin, "PUT", `/api/v1/people/${id}/disabled`, { disabled });
      if (!disabled) this.people[name] = await this.console.signIn(undefined, name);
    }
    await this.console.confirmAll();
  }
}

export const fence = (reason = "It hangs") => ({
  type: "node.fence",
  node: "beta",
  action: "reboot",
  confirmName: "beta",
  reason,
});
