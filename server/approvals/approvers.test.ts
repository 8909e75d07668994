import { randomUUID } from "node:crypto";
import { beforeAll, beforeEach, describe, expect, it } from "vitest";
import { consoleWithApprovals, fence } from "@/server/approvals/testing/approval-test";
import { bearerOf } from "@/server/identity/testing/console-with-people";

describe("an approval", { timeout: 60_000 }, () => {
  const test = consoleWithApprovals();
  beforeAll(() => test.requireApproval(), 60_000);
  beforeEach(() => test.idle());

  it("needs another person with the role and the password", async () => {
    const id = await test.waits("ann");
    for (const what of ["approval", "refusal"] as const) {
      expect((await test.decide("ann", id, what)).body.code).toBe("approval.own");
      expect((await test.decide("olga", id, what)).body.code).toBe("access.refused-cluster");
      expect((await test.decide("vic", id, what)).body.code).toBe("access.refused-cluster");
      const cookie = await test.tested.signIn(undefined, "bob");
      expect((await test.decide(cookie, id, what)).body.code).toBe("confirmation.needed");
      expect((await test.decide("bob", randomUUID(), what)).status).toBe(403);
      expect((await test.decide("admin", randomUUID(), what)).body.code).toBe("operation.unknown");
    }
    expect((await test.decide("bob", id, "withdrawal")).body.code).toBe("approval.not-yours");
    expect((await test.operation(id)).state).toBe("waiting");
    expect((await test.decide("ann", id, "withdrawal")).body.problem.code).toBe("approval.withdrawn");
  });

  it("cannot be given by a token, nor by the owner of the requesting token", async () => {
    const limits = { rights: test.rightsOn("administrator"), dangerous: true };
    const own = await test.makeToken(test.as("ann"), limits);
    const [mine, service] = [bearerOf(own), bearerOf(await test.makeToken(test.owner, limits, "service"))];
    const byMine = await test.waits(mine);
    const byService = await test.waits(service);
    for (const token of [mine, service])
      expect((await test.decide(token, byMine, "approval")).body.code).toBe("access.in-person");
    expect((await test.decide("ann", byMine, "approval")).body.code).toBe("approval.own");
    expect((await test.decide("admin", byService, "approval")).body.code).toBe("approval.own");
    expect((await test.decide("bob", byService, "approval")).status).toBe(200);
    await test.ended(byService);
    // A request ends with the token that made it.
    await test.call(test.as("ann"), "DELETE", `api-tokens/${own.body.id}`);
    expect((await test.decide("bob", byMine, "approval")).body.code).toBe("approval.asker-may-not");
    expect((await test.decide("ann", byMine, "withdrawal")).status).toBe(200);
  });

  it("is refused if the requester was disabled or lost the role in the meantime", async () => {
    const id = await test.waits("ann");
    const ann = await test.idOf("ann");
    await test.setDisabled(["ann"], true);
    expect((await test.decide("bob", id, "approval")).body.code).toBe("approval.asker-may-not");
    await test.setDisabled(["ann"], false);
    await test.setRights(ann, test.rightsOn("operator"));
    expect((await test.decide("bob", id, "approval")).body).toMatchObject({
      code: "approval.asker-may-not",
      params: { user: "ann" },
    });
    expect((await test.operation(id)).state).toBe("waiting");
    await test.setRights(ann, test.rightsOn("administrator"));
    expect((await test.decide("bob", id, "refusal")).status).toBe(200);
  });

  it("is refused for a change of an old revision, which keeps waiting", async () => {
    const off = [{ type: "set-fencing", enabled: false, confirmNoFencing: "Shop" }];
    const { clusters } = test.tested.parts;
    const { revision, definition } = clusters.require(test.clusterId);
    const change = { type: "configuration.change", expectedRevision: revision, edits: off, reason: "Test" };
    const withSecret = { ...change, secrets: { Power: { password: "planted" } } };
    expect((await test.ask("ann", withSecret)).body.code).toBe("approval.no-secrets");
    const id = await test.waits("ann", change);
    await clusters.save(test.clusterId, {
      definition: { ...definition, description: "Another" },
      author: "root",
      reason: "meanwhile",
      expectedRevision: revision,
      creationOperationId: null,
    });
    const { status, body } = await test.decide("bob", id, "approval");
    expect([status, body.detail.fields]).toEqual([422, { expectedRevision: "revision.not-newest" }]);
    expect((await test.operation(id)).state).toBe("waiting");
    await test.decide("ann", id, "withdrawal");
  });

  it("cannot be bypassed by releasing the cluster", async () => {
    expect((await test.ask("ann", { type: "cluster.release" })).body.code).toBe("approval.not-released");
  });

  it("is refused after the request has expired", async () => {
    const id = await test.waits("ann");
    await test.expire(id);
    expect((await test.decide("bob", id, "approval")).body.code).toBe("approval.expired");
    await test.decide("ann", id, "withdrawal");
  });

  it("cannot be requested if nobody else could approve", async () => {
    await test.setDisabled(["ann", "bob"], true);
    expect((await test.ask("admin", fence())).body.code).toBe("approval.nobody-else");
    await test.setDisabled(["ann", "bob"], false);
  });
});
