import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { webhookChannel } from "@/features/notifications/testing/webhook-channel";
import { HttpReceiver } from "@/lab/stand/http-receiver";
import { consoleWithApprovals, fence } from "@/server/approvals/testing/approval-test";
import { eventually } from "@/server/testing/console-under-test";

const MINUTES_MS = 60_000;

describe("a second person's approval", { timeout: 60_000 }, () => {
  const test = consoleWithApprovals();
  const { read } = test;

  it("is not needed until it is switched on", async () => {
    const { status, body } = await test.ask("admin", fence());
    expect([status, body.state]).toEqual([200, "accepted"]);
    await test.ended(body.id);
  });

  it("cannot be switched on if nobody else could approve", async () => {
    const { status, body } = await test.ask("admin", { type: "cluster.approval", on: true });
    expect([status, body.code]).toEqual([422, "approval.nobody-else"]);
  });

  describe("an operation that needs it", () => {
    beforeAll(() => test.requireApproval());
    beforeEach(() => test.idle());

    async function needsRoleReasonAndPassword() {
      expect((await test.ask("olga", fence())).body.code).toBe("access.refused-cluster");
      expect((await test.ask("ann", fence(" "))).body.code).toBe("reason.needed");
      const cookie = await test.tested.signIn(undefined, "ann");
      expect((await test.ask(cookie, fence())).body.code).toBe("confirmation.needed");
    }

    it("waits, and everyone who sees the cluster sees it", async () => {
      const id = randomUUID();
      const before = Date.now();
      const first = await test.ask("ann", { ...fence(), id });
      expect([first.status, first.body.state, first.body.request.node]).toEqual([202, "waiting", "beta"]);
      expect(first.body.expiresAt - before).toBeGreaterThanOrEqual(60 * MINUTES_MS);
      expect(first.body.expiresAt - before).toBeLessThan(61 * MINUTES_MS);
      expect(await test.ask("ann", { ...fence(), id })).toEqual(first);
      const asViewer = (path: string) => read(path, test.as("vic"));
      expect(await asViewer(`operations?clusterId=${test.clusterId}&state=waiting`)).toEqual([first.body]);
      expect((await asViewer("state")).state.operations[id]).toEqual(first.body);
      expect((await test.decide("ann", id, "withdrawal")).status).toBe(200);
    });

    it("is withdrawn when its requester cancels it; others cannot cancel it", async () => {
      const id = await test.waits("ann");
      expect(await test.decide("bob", id, "cancellation")).toMatchObject({
        body: { code: "approval.not-yours" },
      });
      expect(await test.decide("ann", id, "cancellation")).toMatchObject({
        status: 200,
        body: { state: "failed", problem: { code: "approval.withdrawn" } },
      });
    });

    it("needs the role, a reason and the password as well; other operations start at once", async () => {
      await needsRoleReasonAndPassword();
      const drained = await test.ask("olga", { type: "node.drain", node: "beta" });
      expect([drained.status, drained.body.state]).toEqual([200, "accepted"]);
      await test.ended(drained.body.id);
    });

    it("starts when a second person approves it, and the audit names both people", async () => {
      const id = await test.waits("ann");
      const approved = await test.decide("bob", id, "approval");
      expect([approved.status, approved.body.state, approved.body.approvedBy]).toEqual([
        ...[200, "accepted", "bob"],
      ]);
      const done = await test.ended(id);
      // It was started and failed, because no agent is connected.
      expect([done.state, done.requestedBy, done.approvedBy, done.problem.code]).toEqual([
        ...["failed", "ann", "bob", "fence.nobody-else"],
      ]);
      const entries = await test.entriesOf(id);
      expect(entries).toContainEqual(
        expect.objectContaining({ user: "ann", outcome: "waiting", reason: "It hangs", problem: null }),
      );
      expect(entries).toContainEqual(
        expect.objectContaining({ user: "bob", action: "approval.approve", outcome: "succeeded" }),
      );
      expect(entries).toContainEqual(
        expect.objectContaining({
          user: "ann",
          action: "node.fence",
          outcome: "failed",
          problem: "fence.nobody-else",
          values: { approvedBy: "bob" },
        }),
      );
      expect((await test.decide("bob", id, "approval")).body.code).toBe("approval.not-waiting");
      expect((await test.decide("ann", id, "withdrawal")).status).toBe(409);
    });

    it("runs once if several people decide at the same time", async () => {
      const id = await test.waits("ann");
      const both = await Promise.all([
        test.decide("bob", id, "approval"),
        test.decide("admin", id, "approval"),
        test.decide("ann", id, "withdrawal"),
      ]);
      expect(both.map(({ status }) => status).sort()).toEqual([200, 409, 409]);
      await test.ended(id);
    });

    it("does not start when it is refused, and its requester sees the reason", async () => {
      const id = await test.waits("ann");
      expect((await test.decide("bob", id, "refusal", { reason: "Rather drain it" })).status).toBe(200);
      expect(await test.operation(id)).toMatchObject({
        state: "failed",
        startedAt: null,
        problem: { code: "approval.refused", params: { user: "bob" }, detail: { text: "Rather drain it" } },
      });
      const entries = await test.entriesOf(id);
      expect(entries).toContainEqual(
        expect.objectContaining({ user: "bob", action: "approval.refuse", reason: "Rather drain it" }),
      );
      expect(entries).toContainEqual(
        expect.objectContaining({ user: "ann", outcome: "refused", problem: "approval.refused" }),
      );
      expect((await test.decide("admin", id, "approval")).body.code).toBe("approval.not-waiting");
    });

    describe("and that an owner has named as an emergency", () => {
      const choose = (who: string, dangers: string[]) =>
        test.call(test.as(who), "PUT", `clusters/${test.clusterId}/emergencies`, { dangers });
      const acknowledge = (who: string, id: string) => test.decide(who, id, "acknowledgement");
      const withdrawn = async (request: object) =>
        test.decide("ann", await test.waits("ann", request), "withdrawal");
      const evict = { type: "node.evict", node: "beta", confirmName: "beta", reason: "Burnt" };
      let pager: HttpReceiver;
      beforeAll(async () => {
        pager = await HttpReceiver.start();
        expect((await test.asOwner("POST", "notification-channels", webhookChannel(pager.url))).status).toBe(
          200,
        );
      });
      afterAll(() => pager?.close());

      it("is chosen only by an owner with the password, in the audit; switching approval off cannot be one", async () => {
        expect((await read("state")).state.clusters[test.clusterId].emergencies).toEqual([]);
        expect((await choose("ann", ["fence-node"])).body.code).toBe("access.refused");
        expect((await choose(await test.tested.signIn(), ["fence-node"])).body.code).toBe(
          "confirmation.needed",
        );
        expect((await choose("admin", ["approval-off"])).body.code).toBe("input.invalid");
        const dangers = ["fence-node", "evict-node"];
        expect((await choose("admin", ["evict-node", ...dangers])).body).toEqual({ dangers });
        expect((await read("state")).state.clusters[test.clusterId].emergencies).toEqual(dangers);
        expect(await test.audited()).toContainEqual(
          expect.objectContaining({
            user: "admin",
            action: "emergency.choose",
            outcome: "succeeded",
            values: expect.stringContaining("evict-node"),
          }),
        );
      });

      it("still needs the role, a reason and the password, and waits if it has another danger too", async () => {
        await needsRoleReasonAndPassword();
        await withdrawn({ ...fence(), type: "node.confirm-off", action: undefined });
        await withdrawn({ ...evict, abandonData: true });
      });

      it("starts at once, and is reported once in the audit, the events and the channels", async () => {
        const id = randomUUID();
        const { status, body } = await test.ask("ann", { ...fence(), id });
        expect([status, body.state]).toEqual([200, "accepted"]);
        await test.ask("ann", { ...fence(), id });
        expect((await test.ended(id)).emergency).toMatchObject({ dangers: ["fence-node"], person: "ann" });
        expect(await test.audited("action=emergency.start")).toMatchObject([
          { user: "ann", operationId: id, clusterId: test.clusterId, reason: "It hangs" },
        ]);
        expect(await read(`events?clusterId=${test.clusterId}`)).toMatchObject([
          { kind: "emergency", text: "beta · ann · It hangs" },
        ]);
        const { body: message } = await eventually("a message", async () => pager.received[0]);
        expect(JSON.parse(message)).toMatchObject({
          kind: "emergency",
          title: expect.stringContaining(
            "ann started an emergency operation on beta without approval. Reason: It hangs",
          ),
          text: expect.stringContaining("Fence a node"),
        });
        expect(await read("notification-deliveries")).toHaveLength(1);
      });

      it("is acknowledged once, by another person who could have approved it", async () => {
        const { id } = (await test.ask("ann", fence())).body;
        await test.ended(id);
        expect((await acknowledge("ann", id)).body.code).toBe("emergency.own");
        expect((await acknowledge("olga", id)).body.code).toBe("access.refused-cluster");
        const both = await Promise.all([acknowledge("bob", id), acknowledge("bob", id)]);
        expect(both.map(({ status }) => status).sort()).toEqual([200, 409]);
        expect((await read("state")).state.operations[id].acknowledgedBy).toBe("bob");
        expect(await test.audited()).toContainEqual(
          expect.objectContaining({ user: "bob", action: "emergency.acknowledge", operationId: id }),
        );
      });

      it("waits again when the owner has taken it off the list", async () => {
        await choose("admin", []);
        await withdrawn(fence());
      });
    });

    it("is also needed to switch approval off", async () => {
      const id = await test.waits("ann", { type: "cluster.approval", on: false, reason: "Too slow" });
      await test.switched(true);
      expect((await test.decide("bob", id, "approval")).status).toBe(200);
      expect((await test.ended(id)).state).toBe("succeeded");
      await test.switched(false);
      const { status, body } = await test.ask("ann", fence());
      expect([status, body.state]).toEqual([200, "accepted"]);
      await test.ended(body.id);
    });
  });
});
