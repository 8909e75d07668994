import { expect, it, onTestFinished } from "vitest";
import { problemError } from "@/protocol/phrase";
import { testConsole } from "@/server/identity/testing/console-with-people";
import { connect, joinAs } from "@/server/testing/agent-under-test";

it("a frozen console answers questions, and takes changes and events only after it is unfrozen", async () => {
  const tested = await testConsole();
  const { database, authority } = tested.parts;
  const cookie = await tested.signIn();
  const { secret } = await tested.joinSecret(cookie, { uses: 2 });
  const join = (name: string) => joinAs(tested.agentPort, authority.certificatePem, secret, name);
  const agent = await connect(tested.agentPort, authority.certificatePem, await join("alpha"));
  onTestFinished(() => void agent.close());
  const event = {
    boot: "b",
    at: Date.now(),
    kind: "agent-started",
    node: "alpha",
    resource: null,
    durationMs: null,
  };
  const send = (sequence: number) => agent.emitWithAck("events", { events: [{ ...event, sequence }] });

  const unfreeze = database.freeze(problemError({ code: "console-pair.moving" }));
  const refusedEvent = send(1);
  await agent.emitWithAck("pulse", { at: Date.now(), reportSequence: 0 });
  expect((await tested.call("GET", "/api/v1/join-tokens", cookie)).status).toBe(200);
  expect((await tested.call("POST", "/api/v1/join-tokens", cookie, {})).body.code).toBe(
    "console-pair.moving",
  );
  await expect(join("bravo")).rejects.toThrow("console-pair.moving");

  unfreeze();
  await join("bravo");
  expect(await Promise.race([refusedEvent, send(2)])).toEqual({ sequence: 2 });
}, 60_000);
