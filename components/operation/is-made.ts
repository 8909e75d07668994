import type { Operation } from "@/protocol/operation";

/** Problems of an operation that made its object, which then did not start. */
const startProblems = [
  "resource.failed",
  "resources.held-back",
  "resources.not-settled",
  "cancelled.online",
  "farm.not-ready",
];

/**
 * Whether a failed operation made its object, which only did not start. The form must not be offered again: its name is
 * taken now. The object's parameters can be edited instead.
 */
export function isMade(operation: Operation): boolean {
  return (
    operation.state === "failed" &&
    operation.type.endsWith(".create") &&
    startProblems.includes(operation.problem.code)
  );
}
