import {
  constraintsOf,
  isCliConstraint,
  unknownNode,
  withChange,
  withoutCliConstraints,
} from "@/agent/pacemaker/cib-changes";
import { ClusterIdle } from "@/agent/pacemaker/cluster-idle";
import { isOnline } from "@/agent/pacemaker/is-online";
import { readCrmMon, readParsedCib } from "@/agent/pacemaker/live";
import { simulate, simulateToEnd } from "@/agent/pacemaker/simulation";
import type { XmlElement } from "@/agent/pacemaker/xml";
import { runCommand } from "@/agent/run-command";
import { failureOf, heldBack } from "@/agent/tasks/given-up";
import { clearMove, requireNoCliConstraint } from "@/agent/tasks/move-constraint";
import { waitUntilMovable } from "@/agent/tasks/move-readiness";
import { type Executor, type TaskContext, waitUntil } from "@/agent/tasks/task-context";
import type { TaskInput } from "@/protocol/agent-task";
import { problemError } from "@/protocol/phrase";
import { ProblemError, toProblem } from "@/protocol/problem";

type Input = TaskInput<"group.move">;

/**
 * guard → simulate the move, and that the group stays → constraint → wait → check again that it stays → remove the
 * constraint → verify (as pcs' move does).
 */
export const moveGroup: Executor<"group.move"> = async (input, context) => {
  const { group, node } = input;
  context.step("task.group.move.check", { group, node });
  const from = await guard(input);
  if (from === node) return { from, to: node, movedMs: 0 };
  await waitUntilMovable(input, context, (cib) => refusalOf(input, cib));
  const started = performance.now();
  let movedMs: number;
  try {
    context.step("task.group.move.move", { group, node });
    await runCommand("crm_resource", ["--move", "--resource", group, "--node", node], { timeoutMs: 20_000 });
    await waitUntilThere(input, context);
    movedMs = Math.round(performance.now() - started);
    context.step("task.group.move.stay", { group, node });
    if (!(await stays(input, await readParsedCib()))) throw wouldMoveBack(input);
  } catch (error) {
    throw await afterClearing(input, error);
  }
  context.step("task.group.move.clear");
  await clearMove(group);
  await waitUntilThere(input, context);
  const left = constraintsOf(await readParsedCib()).filter((constraint) =>
    isCliConstraint(constraint, group),
  );
  if (left.length > 0) {
    throw problemError({ code: "group.constraint-left", params: { group, node } });
  }
  return { from, to: node, movedMs };
};

async function refusalOf(input: Input, cib: XmlElement): Promise<ProblemError | null> {
  const { group, node } = input;
  const moved = await simulateToEnd(withChange(cib, { type: "group.move", group, node }));
  if (!endsOn(moved.simulation.outcome, input))
    return problemError({ code: "group.cannot-move", params: { group, node } });
  return (await stays(input, moved.after)) ? null : wouldMoveBack(input);
}

/** Whether the group stays on the node once the move's constraint is gone. */
const stays = async (input: Input, cib: XmlElement): Promise<boolean> =>
  endsOn((await simulate(withoutCliConstraints(cib, input.group))).outcome, input);

const wouldMoveBack = ({ group, node }: Input) =>
  problemError({ code: "group.would-move-back", params: { group, node } });

/** Where the group is now, if it may be moved at all. */
async function guard({ group, node, resources }: Input): Promise<string | null> {
  const view = await readCrmMon();
  const target = view.nodes.find(({ name }) => name === node);
  if (!target) throw unknownNode(node);
  const params = { group, node };
  if (!target.online || target.pending) throw problemError({ code: "group.target-offline", params });
  if (target.standby || target.maintenance) throw problemError({ code: "group.target-standby", params });
  const members = view.resources.filter(({ name }) => resources.includes(name));
  if (members.length === 0) throw problemError({ code: "group.unknown", params });
  if (members.some(({ managed, blocked }) => !managed || blocked))
    throw problemError({ code: "group.unmanaged", params });
  await requireNoCliConstraint(group);
  return members.flatMap(({ nodes }) => nodes)[0] ?? null;
}

const endsOn = (outcome: Record<string, string[]>, { resources, node }: Input) =>
  resources.every((name) => outcome[name]?.length === 1 && outcome[name][0] === node);

async function waitUntilThere(input: Input, context: TaskContext): Promise<void> {
  const { group, node, resources, seconds } = input;
  const idle = new ClusterIdle();
  await waitUntil(
    context,
    seconds,
    async () => {
      const isIdle = idle.isSure;
      const view = await readCrmMon();
      const isThere = resources.every((name) => {
        const resource = view.resources.find((one) => one.name === name);
        return (
          resource?.role === "started" &&
          isOnline(resource) &&
          resource.nodes.length === 1 &&
          resource.nodes[0] === node
        );
      });
      if (!isThere && isIdle) throw failureOf(view, resources) ?? heldBack(resources);
      return isThere;
    },
    () => problemError({ code: "group.move-timeout", params: { group, node, seconds } }),
  );
}

/** Whatever happened, no constraint stays; the problem says where the group is now. */
async function afterClearing({ group, resources }: Input, error: unknown): Promise<ProblemError> {
  const problem = toProblem(error);
  const cleared = await clearMove(group).then(
    () => "",
    () => ` The move's constraint could not be removed: run 'crm_resource --clear --resource ${group}'.`,
  );
  const view = await readCrmMon().catch(() => null);
  const nodes = new Set(
    view?.resources.filter(({ name }) => resources.includes(name)).flatMap((one) => one.nodes),
  );
  const place = !view
    ? ""
    : nodes.size > 0
      ? ` It now runs on ${[...nodes].join(", ")}.`
      : " It now runs nowhere.";
  return new ProblemError({
    ...problem,
    message: `${problem.message}${place}${cleared}`,
    params: { ...problem.params, now: [...nodes].join(", ") },
  });
}
