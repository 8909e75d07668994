import { expect, test } from "vitest";
import { parseCheckUpdate } from "@/agent/distribution/dnf";
import { recorded } from "@/agent/testing/files";

test("dnf lists updates, also of long names with dots, and a replacing package is none", () => {
  expect(Object.fromEntries(parseCheckUpdate(recorded("distribution/dnf-check-update.txt")))).toEqual({
    aa: "3-1",
    bad: "2-1",
    bb: "1:2-1",
    [`python3.11${"-long".repeat(14)}`]: "2-1",
  });
});
