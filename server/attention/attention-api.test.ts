import { beforeAll, describe, expect, it } from "vitest";
import type { Attention } from "@/protocol/attention";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

/** No agent of this cluster is connected, which is one item on its list. */
describe("acknowledging what needs attention", { timeout: 60_000 }, () => {
  const scene = consoleWithAgents();
  const { call, state, joinCluster } = scene;
  let clusterId: string;
  let operator: string;
  let viewer: string;

  beforeAll(async () => {
    ({ clusterId } = await joinCluster());
    const rights = (role: "viewer" | "operator") => ({ console: null, clusters: { [clusterId]: role } });
    operator = await scene.tested.addPerson(scene.owner, "olga", rights("operator"));
    viewer = await scene.tested.addPerson(scene.owner, "vera", rights("viewer"));
  }, 60_000);

  const list = async (): Promise<Attention[]> => (await state()).clusters[clusterId].attention;
  const acknowledge = (as: string, body: object) =>
    call(as, "POST", `clusters/${clusterId}/acknowledgements`, body);

  it("is for operators, covers the item and its consequences, and is taken back", async () => {
    const [first] = await list();
    const item = first?.id ?? "";
    expect(first?.kind).toBe("cluster-unknown");
    expect((await acknowledge(viewer, { item, reason: "x" })).status).toBe(403);
    const { status, body } = await acknowledge(operator, { item, reason: "Known until Monday" });
    expect([status, body.acknowledged]).toMatchObject([200, { by: "olga", reason: "Known until Monday" }]);
    const covered = (await list()).filter(({ acknowledged }) => acknowledged?.by === "olga");
    expect(covered.map(({ id }) => id)).toEqual([item, "agent-silent:alpha", "agent-silent:beta"]);
    const withdrawn = await call(operator, "POST", `clusters/${clusterId}/acknowledgements/withdrawal`, {
      item,
    });
    expect(withdrawn.status).toBe(200);
    expect((await list())[0]).toMatchObject({ id: item, acknowledged: null });
    const { entries } = await scene.read("audit");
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
