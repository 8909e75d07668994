import { expect, it } from "vitest";
import { requireDistinctKeys } from "@/features/storage/shared-disks/server/reservation-keys";
import type { Definition } from "@/protocol/definition";

it("nodes whose names give the same reservation key are refused", () => {
  const check =
    (...names: string[]) =>
    () =>
      requireDistinctKeys({ nodes: names.map((name) => ({ name })) } as Definition);
  expect(check("alpha", "bravo")).not.toThrow();
  expect(check("alpha", "node28", "node599")).toThrow(/same reservation key/);
});
