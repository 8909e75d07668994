import { expect, test } from "vitest";
import { lastProof } from "@/features/drills/model/last-proof";
import type { Drill } from "@/features/drills/protocol";

const drill = (id: string, failure: object, outageMs: number, state = "ended") =>
  ({
    id,
    state,
    plan: { failure, promisedMs: 1000 },
    measure: { recoveredAt: 1, probes: [{ group: "Shop", outageMs, blindMs: 0, back: true }] },
  }) as Drill;
const crash = { kind: "node-crash", node: "alpha" };

test("a later drill that failed replaces one that passed", () => {
  expect(lastProof([drill("slow", crash, 9000), drill("fast", crash, 500)], ["Shop"])?.id).toBe("slow");
});

test("a restart, the crash of a standby, a refused drill and the move of another group prove no failover", () => {
  const drills = [
    drill("killed", { kind: "service-killed" }, 500),
    drill("standby", crash, 0),
    drill("refused", crash, 500, "refused"),
    drill("other", { kind: "move", group: "Web" }, 500),
  ];
  expect(lastProof(drills, ["Shop"])).toBeUndefined();
});

test("a crash without an outage proves an application that runs on every node", () => {
  expect(lastProof([drill("served", crash, 0)], ["Shop"], true)?.id).toBe("served");
});
