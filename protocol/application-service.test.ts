import { expect, it } from "vitest";
import { serviceOf } from "@/protocol/application-service";

it.each([
  ["serving", "online", "unknown"],
  ["serving", "unknown", "up"],
  ["down", "unknown", "unknown"],
  ["down", "unknown", "fencing"],
])("a database is %s while its group is %s and its primary's node is %s (L3)", (service, state, node) => {
  const groups = { Shop: { kind: "promotable", state, resources: ["Database"], promotedOn: ["alpha"] } };
  expect(serviceOf({ groups, resources: {}, nodes: { alpha: { state: node } } } as never, "Shop")).toBe(
    service,
  );
});
