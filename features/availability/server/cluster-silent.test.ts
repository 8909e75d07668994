import { expect, it } from "vitest";
import type { CheckStatus } from "@/features/availability/protocol";
import { clusterSilent } from "@/features/availability/server/cluster-silent";
import { featureConclusions } from "@/features/server";
import { attentionWhen, NOW, nothing, type Reported } from "@/server/attention/testing/changed-reports";

const agentsOff = ({ report }: Reported) => Object.assign(report, { connected: false });

function rowsWhen(status: CheckStatus, change: (reported: Reported) => unknown = agentsOff): string[] {
  const watch = {
    describe: () => ({ check: null, status }),
    spans: { last: () => ({ up: status === "up", from: NOW - 10_000 }) },
  };
  const features = { ...featureConclusions, troubles: [clusterSilent(watch as never)] };
  return attentionWhen(change, { features }).flatMap(({ id, level, causedBy }) =>
    causedBy ? [] : `${level} ${id}`,
  );
}

it("a cluster whose agents and services are all silent is one red row", () => {
  expect(rowsWhen("down")).toEqual(["down cluster-silent:Shop"]);
});

it.each(["up", "unknown", "no-port"] as const)(
  "silent agents alone are no outage: the check says %s",
  (status) => {
    expect(rowsWhen(status)).toEqual(["at-risk cluster-unknown:Shop"]);
  },
);

it("a silent service is not blamed on the power while agents answer", () => {
  expect(rowsWhen("down", nothing)).toEqual([]);
});
