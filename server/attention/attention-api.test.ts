import { beforeAll, describe, expect, it } from "vitest";
import type { Attention } from "@/protocol/attention";
import { sharedConsole } from "@/server/testing/shared-console";

/** No agent of this cluster is connected, which is one item on its list. */
describe("acknowledging what needs attention", { timeout: 60_000 }, () => {
  const shared = sharedConsole();
  const { call, state, joinCluster } = shared;
  let clusterId: string;
  let operator: string;
  let viewer: string;

  beforeAll(async () => {
    ({ clusterId } = await joinCluster());
    const rights = (role: "viewer" | "operator") => ({ console: null, clusters: { [clusterId]: role } });
    operator = await shared.tested.addPerson(shared.cookie, "olga", rights("operator"));
    viewer = await shared.tested.addPerson(shared.cookie, "vera", rights("viewer"));
  }, 60_000);

  const list = async (): Promise<Attention[]> => (await state()).clusters[clusterId].attention;
  const acknowledge = (as: string, body: object) =>
    call("POST", `clusters/${clusterId}/acknowledgements`, body, as);

  it("is for operators, covers the item and its consequences, and is taken back", async () => {
    const [first] = await list();
    const item = first?.id ?? "";
    expect(first?.kind).toBe("cluster-unknown");
    expect((await acknowledge(viewer, { item, reason: "x" })).status).toBe(403);
    const { status, body } = await acknowledge(operator, { item, reason: "Known until Monday" });
    expect([status, body.acknowledged]).toMatchObject([200, { by: "olga", reason: "Known until Monday" }]);
    const covered = (await list()).filter(({ acknowledged }) => acknowledged?.by === "olga");
    expect(covered.map(({ id }) => id)).toEqual([item, "agent-silent:alpha", "agent-silent:beta"]);
    const withdrawn = await call(
      "POST",
      `clusters/${clusterId}/acknowledgements/withdrawal`,
      { item },
      operator,
    );
    expect(withdrawn.status).toBe(200);
    expect((await list())[0]).toMatchObject({ id: item, acknowledged: null });
    const { entries } = (await call("GET", "audit")).body;
    const actions = entries.map((entry: { action: string; user: string }) => [entry.action, entry.user]);
    expect(actions).toContainEqual(["attention.acknowledge", "olga"]);
    expect(actions).toContainEqual(["attention.withdraw-acknowledgement", "olga"]);
  });

  it("refuses what is not on the list, and a time that is over", async () => {
    const unknown = await acknowledge(operator, { item: "group-down:Nowhere" });
    expect([unknown.status, unknown.body.code]).toEqual([404, "attention.unknown"]);
    const past = await acknowledge(operator, { item: (await list())[0]?.id, until: 1 });
    expect([past.status, past.body.code]).toEqual([422, "attention.past"]);
  });
});
