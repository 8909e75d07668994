import { expect, it } from "vitest";
import { fencerOf } from "@/features/notifications/server/notified-incidents";

const fence = {
  type: "node.fence",
  subject: "bravo",
  state: "succeeded",
  requestedAt: 5000,
  requestedBy: "ann",
} as const;
const lost = (subject: string, begin: number) => fencerOf({ kind: "node", subject, begin }, [fence]);

it("a node was fenced on purpose only if it was lost soon after the request", () => {
  expect(lost("bravo", 6000)).toBe("ann");
  expect([lost("bravo", 4000), lost("bravo", 600_000), lost("alpha", 6000)]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});
