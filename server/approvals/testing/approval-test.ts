import { expect } from "vitest";
import { consoleWithCluster } from "@/server/identity/testing/console-with-people";
import { type ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";

type ClusterRole = "viewer" | "operator" | "administrator";
type Decision = "approval" | "refusal" | "withdrawal" | "cancellation" | "acknowledgement";

/**
 * A console with people of different roles and a cluster. Its agents are not connected, so every operation fails as soon as
 * it starts: the tests only check that it was started.
 */
export function consoleWithApprovals(start?: () => Promise<ConsoleUnderTest>) {
  const scene = consoleWithCluster(start);
  const { read } = scene;
  const cookies: Record<string, string> = {};
  /** `who`: a person's name, or a cookie or token. */
  const as = (who: string) => (who === "admin" ? scene.owner : (cookies[who] ?? who));
  const rightsOn = (role: ClusterRole) => ({ console: null, clusters: { [scene.clusterId]: role } });
  const ask = (who: string, request: object) => scene.operate(as(who), request);
  const operation = (id: string) => read(`operations/${id}`);

  const ended = (id: string) =>
    eventually("the end of the operation", async () => {
      const now = await operation(id);
      return ["succeeded", "failed", "unknown"].includes(now.state) ? now : null;
    });

  const switched = (on: boolean) =>
    eventually(
      `approval ${on ? "on" : "off"}`,
      async () => (await read("state")).state.clusters[scene.clusterId].approval === on,
    );

  return Object.assign(scene, {
    as,
    rightsOn,
    ask,
    operation,
    ended,
    switched,

    /** Adds people, and requires a second person's approval from now on. */
    async requireApproval(): Promise<void> {
      const roles = { ann: "administrator", bob: "administrator", olga: "operator", vic: "viewer" } as const;
      for (const [name, role] of Object.entries(roles))
        cookies[name] = (await scene.person(rightsOn(role), name)).cookie;
      await scene.tested.confirmAll();
      const { body } = await ask("ann", { type: "cluster.approval", on: true });
      expect((await ended(body.id)).state).toBe("succeeded");
      await switched(true);
    },

    /** Requests an operation that has to wait for approval. */
    async waits(who: string, request: object = fence()): Promise<string> {
      const { status, body } = await ask(who, request);
      expect([status, body.state], JSON.stringify(body)).toEqual([202, "waiting"]);
      return body.id;
    },

    decide: (who: string, id: string, what: Decision, body: object = {}) =>
      scene.call(as(who), "POST", `operations/${id}/${what}`, body),

    expire: (id: string) =>
      scene.prisma.operation.update({ where: { id }, data: { expiresAt: new Date(Date.now() - 1) } }),

    /** One change at a time runs on a cluster. */
    idle: () =>
      eventually("no running operation", async () => {
        const all = await read(`operations?clusterId=${scene.clusterId}`);
        return all.every(({ state }: { state: string }) => state !== "accepted" && state !== "running");
      }),

    /** Entries of the audit: the request, the decision, and the result. */
    entriesOf: (id: string) =>
      eventually("three entries in the audit", async () => {
        const entries = (await scene.audited()).filter(({ operationId }) => operationId === id);
        return entries.length === 3
          ? entries.map((entry) => ({ ...entry, values: JSON.parse(entry.values) }))
          : null;
      }),

    /** Enabled people have to sign in again. */
    async setDisabled(names: readonly string[], disabled: boolean): Promise<void> {
      for (const name of names) {
        await scene.disable(await scene.idOf(name), disabled);
        if (!disabled) cookies[name] = await scene.tested.signIn(undefined, name);
      }
      await scene.tested.confirmAll();
    },
  });
}

export const fence = (reason = "It hangs") => ({
  type: "node.fence",
  node: "beta",
  action: "reboot",
  confirmName: "beta",
  reason,
});
