import type { Operation } from "@/protocol/operation";
import { problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";

export const hasEnded = () => problemError({ code: "operation.ended" });

export const notCancellable = ({ type, subject }: Operation) =>
  new ProblemError({
    code: "operation.not-cancellable",
    message: `${type} of ${subject} cannot be cancelled safely, so it continues. Its page shows the reason.`,
    params: { type, subject },
  });

export const noOpenEmergency = () => problemError({ code: "emergency.not-open" });

export const notWaiting = () => problemError({ code: "approval.not-waiting" });

export const idTaken = () =>
  problemError({ code: "operation.id-taken", detail: { fields: { id: "value.not-a-choice" } } });

export const busyWith = (other: Operation) =>
  new ProblemError({
    code: "operation.busy",
    message: `Another change of ${other.subject} is running (${other.type}), requested by ${other.requestedBy}. Wait until it has finished, or cancel it if it allows that. Then try again.`,
    params: { type: other.type, subject: other.subject, user: other.requestedBy },
  });

/** How a step or an operation ends with this problem. */
export const stateAfter = ({ code }: { code: string }) =>
  code === "agent.lost" || code === "job.unknown" ? "unknown" : "failed";
