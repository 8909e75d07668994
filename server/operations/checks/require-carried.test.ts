import { expect, it } from "vitest";
import { walkParameters } from "@/compiler/resource-parameters";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { requireCarried } from "@/server/operations/checks/require-carried";

const withValues = (text: string) => ({
  ...sampleDefinition,
  configuration: walkParameters(sampleDefinition.configuration, () => text),
});

it.each(["a\tb", "two\nlines"])(
  "a new value %j is refused, but one that the cluster has may stay",
  (text) => {
    expect(() => requireCarried(sampleDefinition, withValues(text))).toThrow("a tab or a line break");
    expect(() => requireCarried(withValues(text), withValues(text))).not.toThrow();
  },
);
