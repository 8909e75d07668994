import { expect, test } from "vitest";
import { collectEvidence } from "@/server/clusters/evidence";
import { NewestReports } from "@/server/clusters/newest-reports";
import { ALPHA, sampleDefinition, sampleHost, sampleReports } from "@/server/clusters/sample-reports";

test("a changed adapter or a set clock is news for the cluster's state, and new measurements alone are not", () => {
  const reports = new NewestReports();
  const host = { ...sampleHost(1), clock: { offsetMs: 0, roundTripMs: 1 } };
  expect(reports.take("alpha", { host, view: null })).toBe(true);
  const measured = { ...host, at: host.at + 10_000, clock: { offsetMs: 3, roundTripMs: 1 } };
  expect(reports.take("alpha", { host: measured, view: null })).toBe(false);
  expect(reports.of("alpha").host).toBe(measured);
  const interfaces = host.interfaces.map((each) => ({ ...each, carrier: false }));
  expect(reports.take("alpha", { host: { ...measured, interfaces }, view: null })).toBe(true);
  const clock = { offsetMs: 60_000, roundTripMs: 1 };
  expect(reports.take("alpha", { host: { ...measured, interfaces, clock }, view: null })).toBe(true);
});

test("a host report from an earlier connection is no evidence, because the server may have crashed since", () => {
  const reports = new NewestReports();
  const host = sampleHost(1);
  const evidence = () => {
    const report = { ...reports.of(ALPHA), connected: true, heardAt: 1 };
    return collectEvidence(sampleDefinition, { [ALPHA]: report }, 1, false).nodes[0];
  };
  reports.take(ALPHA, { host, view: null });
  reports.endView(ALPHA);
  expect(evidence()).toMatchObject({ live: false, host: null });
  expect(reports.take(ALPHA, { host, view: null })).toBe(true);
  expect(evidence()).toMatchObject({ live: true, host });
});

test("an agent that reports only its view after a reconnection is heard, without its old host report", () => {
  const reports = new NewestReports();
  const view = sampleReports(1)[ALPHA]?.view ?? null;
  reports.take(ALPHA, { host: sampleHost(1), view });
  reports.endView(ALPHA);
  reports.take(ALPHA, { host: null, view });
  expect(reports.of(ALPHA)).toEqual({ host: null, view });
});
