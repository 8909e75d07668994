import { expect, it, onTestFinished, vi } from "vitest";
import { constraintsOf } from "@/agent/pacemaker/cib-changes";
import { descendants, parseXml } from "@/agent/pacemaker/xml";
import { type Refusal, waitUntilMovable } from "@/agent/tasks/move-readiness";
import { taskContext } from "@/agent/testing/task-doubles";
import { problemError } from "@/protocol/phrase";

const params = { group: "Data", node: "bravo" };
const fenced = '<rsc_location id="drbd-fence-by-handler-Data-Copies" rsc="Copies"/>';
const failback = '<rsc_location id="prefers-alpha" rsc="Data"/>';

const state = (node: string, score: string | null) =>
  `<node_state uname="${node}"><transient_attributes><instance_attributes>
    ${score === null ? "" : `<nvpair name="master-Copy" value="${score}"/>`}
  </instance_attributes></transient_attributes></node_state>`;
const cibWith = (score: string | null, constraints = "", role = "Promoted") =>
  parseXml(`<cib><configuration><resources><group id="Data"><primitive id="Files"/></group>
    <clone id="Copies"><primitive id="Copy"><operations><op name="monitor" interval="11s"/></operations></primitive></clone>
    </resources><constraints><rsc_colocation rsc="Data" with-rsc="Copies" with-rsc-role="${role}"/>${constraints}</constraints>
    </configuration><status>${state("alpha", "10000")}${state("bravo", score)}</status></cib>`);

/** Stands in for the scheduler: the group stays on bravo only with equal scores and without a location rule. */
const refusalOf: Refusal = async (cib) => {
  const best = [...descendants(cib)].filter(({ attributes }) => attributes.value === "10000");
  const stays = best.length === 2 && !constraintsOf(cib).some(({ name }) => name === "rsc_location");
  return stays ? null : problemError({ code: "group.would-move-back", params });
};

/** The CIB is `first` for 11 s, and then `later`. */
async function outcome(first: ReturnType<typeof cibWith>, later = first, group = "Data") {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const started = Date.now();
  const read = async () => (Date.now() - started < 11_000 ? first : later);
  const ended = waitUntilMovable({ ...params, group }, taskContext(), refusalOf, read).then(
    () => "moves",
    ({ problem }) => problem.code,
  );
  await vi.runAllTimersAsync();
  return [await ended, Math.round((Date.now() - started) / 1000)];
}

it("a move to a ready copy does not wait", async () => {
  expect(await outcome(cibWith("10000"))).toEqual(["moves", 0]);
});

it.each(["1000", "-INFINITY", null])("a move waits until the monitor raises the score %s", async (score) => {
  expect(await outcome(cibWith(score), cibWith("10000"))).toEqual(["moves", 11]);
});

it("a move of the promoted role itself waits too", async () => {
  expect(await outcome(cibWith(null), cibWith("10000"), "Copies")).toEqual(["moves", 11]);
});

it("a move waits until DRBD removes its constraint", async () => {
  expect(await outcome(cibWith("10000", fenced, "Master"), cibWith("10000"))).toEqual(["moves", 11]);
});

it("a copy that stays behind is named as the cause, not failback", async () => {
  expect(await outcome(cibWith("10"))).toEqual(["group.copy-not-ready", 27]);
});

it.each(["10", "10000"])("failback is refused at once, with the score %s", async (score) => {
  expect(await outcome(cibWith(score, failback))).toEqual(["group.would-move-back", 0]);
});
