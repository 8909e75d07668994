import { expect, it } from "vitest";
import type { ClusterState } from "@/protocol/console-state";
import { failure, NOW, nothing, stateWhen } from "@/server/attention/testing/changed-reports";
import { sampleResource } from "@/server/clusters/sample-reports";

const withWeb = stateWhen(nothing);
const withoutWeb = { ...withWeb, groups: {} };

/** Web is stopped during an operation. Returns whether it is reported as down a minute later. */
function isDownLater(previous: ClusterState, { changing = true, hasFailed = false } = {}) {
  const stopped = (input: Parameters<typeof stateWhen>[1], failures: ReturnType<typeof failure>[] = []) =>
    stateWhen(({ pacemaker }) => {
      pacemaker.resources[0] = sampleResource("Address", null);
      pacemaker.failures = failures;
    }, input);
  const failures = hasFailed ? [failure("Address", "beta", "no adapter")] : [];
  const first = stopped({ previous, changing: true }, failures);
  Object.assign(first.groups.Web ?? {}, { since: NOW - 60_000 });
  return stopped({ previous: first, changing }, failures).attention.some(({ kind }) => kind === "group-down");
}

it("a new group is not down while its operation waits for its first start", () => {
  expect(isDownLater(withoutWeb)).toBe(false);
});

it("it is down once the operation has ended, or the start has failed", () => {
  expect(isDownLater(withoutWeb, { changing: false })).toBe(true);
  expect(isDownLater(withoutWeb, { hasFailed: true })).toBe(true);
});

it("a group that ran before is down also during an operation", () => {
  expect(isDownLater(withWeb)).toBe(true);
});
