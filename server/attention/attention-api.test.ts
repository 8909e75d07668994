import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Attention } from "@/protocol/attention";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

/** No agent of this cluster is connected, which is one item on its list. */
describe("acknowledging what needs attention", { timeout: 60_000 }, () => {
  let tested: ConsoleUnderTest;
  let clusterId: string;
  let admin: string;
  let operator: string;
  let viewer: string;

  beforeAll(async () => {
    tested = await ConsoleUnderTest.start();
    admin = await tested.signIn();
    await tested.confirmAll();
    ({ clusterId } = await joinedCluster(tested, admin));
    const rights = (role: "viewer" | "operator") => ({ console: null, clusters: { [clusterId]: role } });
    operator = await tested.addPerson(admin, "olga", rights("operator"));
    viewer = await tested.addPerson(admin, "vera", rights("viewer"));
  }, 60_000);
  afterAll(() => tested?.stop());

  const list = async (): Promise<Attention[]> =>
    (await tested.call("GET", "/api/v1/state", admin)).body.state.clusters[clusterId].attention;
  const acknowledge = (as: string, body: object) =>
    tested.call("POST", `/api/v1/clusters/${clusterId}/acknowledgements`, as, body);

  it("is for operators, covers the item and its consequences, and is taken back", async () => {
    const [first] = await list();
    const item = first?.id ?? "";
    expect(first?.kind).toBe("cluster-unknown");
    expect((await acknowledge(viewer, { item, reason: "x" })).status).toBe(403);
    const { status, body } = await acknowledge(operator, { item, reason: "Known until Monday" });
    expect([status, body.acknowledged]).toMatchObject([200, { by: "olga", reason: "Known until Monday" }]);
    const covered = (await list()).filter(({ acknowledged }) => acknowledged?.by === "olga");
    expect(covered.map(({ id }) => id)).toEqual([item, "agent-silent:alpha", "agent-silent:beta"]);
    const withdrawn = await tested.call(
      ...(["POST", `/api/v1/clusters/${clusterId}/acknowledgements/withdrawal`, operator, { item }] as const),
    );
    expect(withdrawn.status).toBe(200);
    expect((await list())[0]).toMatchObject({ id: item, acknowledged: null });
    const { entries } = (await tested.call("GET", "/api/v1/audit", admin)).body;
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
