import { useQuery } from "@tanstack/react-query";
import { callApi } from "@/components/console/api-client";
import type { RequestDraft } from "@/components/console/request-operation";
import { ANY_ID } from "@/components/forms/draft-faults";
import type { OperationRequestInput } from "@/protocol/operation";
import type { Problem } from "@/protocol/problem";

/** The cluster's state changes while a dialog is open: a copy catches up, a node returns. */
const ASK_EVERY_MS = 2000;

/** Why the console would refuse this request now; null: no reason is known. The request itself is judged again. */
export function useVerdict(draft: RequestDraft | null): Problem | null {
  const { data } = useQuery({
    queryKey: ["verdict", draft],
    queryFn: ({ signal }) =>
      callApi("judgeOperation", { body: { ...draft, id: ANY_ID } as OperationRequestInput, signal }),
    enabled: draft !== null,
    refetchInterval: ASK_EVERY_MS,
    retry: false,
    gcTime: 0,
  });
  return data?.refusal ?? null;
}
