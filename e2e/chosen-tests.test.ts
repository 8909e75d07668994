import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { chosenTests } from "@/e2e/chosen-tests";
import { longTests } from "@/e2e/long-tests";

const files = [
  "agent/agent.lab.test.ts",
  "compiler/timing.test.ts",
  "e2e/timing.e2e.ts",
  "e2e/why.e2e.ts",
  "lab/uml/timing.uml.test.ts",
];

it("runs everything but the long tests without a name", () => {
  expect(chosenTests([], files)).toEqual({
    ...{
      checks: [],
      unit: [],
      scheduler: [],
      hosts: ["agent/agent.lab.test.ts"],
      browser: ["e2e/why.e2e.ts"],
    },
  });
  expect(longTests.filter((file) => !existsSync(file))).toEqual([]);
});

it("runs everything with the name all", () => {
  expect(chosenTests(["all"], files)).toEqual({
    checks: [],
    unit: [],
    scheduler: [],
    hosts: [],
    browser: [],
  });
});

it("runs the files that a name matches, each in its part", () => {
  expect(chosenTests(["timing"], files)).toEqual({
    unit: ["compiler/timing.test.ts"],
    browser: ["e2e/timing.e2e.ts"],
  });
  expect(chosenTests(["e2e/why", "e2e/timing"], files)).toEqual({
    browser: ["e2e/why.e2e.ts", "e2e/timing.e2e.ts"],
  });
});

it("runs a whole part by its name, also beside one of its files", () => {
  expect(chosenTests(["unit", "timing", "checks"], files)).toEqual({
    checks: [],
    unit: [],
    browser: ["e2e/timing.e2e.ts"],
  });
});

it("refuses a name that nothing has", () => {
  expect(() => chosenTests(["wyh"], files)).toThrow("No test file is called wyh");
});
