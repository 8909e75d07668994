import { callApi } from "@/components/console/api-client";
import { makeId } from "@/components/console/make-id";
import type { Operation, OperationRequestInput, RequestDraft } from "@/protocol/operation";

export type { RequestDraft };

/** Posts an operation; its id is made here, so that sending it again is the same operation. Throws a ProblemError. */
export async function requestOperation(draft: RequestDraft, id = makeId()): Promise<Operation> {
  return callApi("requestOperation", { body: { ...draft, id } as OperationRequestInput });
}
