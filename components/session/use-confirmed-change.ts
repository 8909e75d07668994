import { type QueryKey, useMutation, useQueryClient } from "@tanstack/react-query";
import { useRef } from "react";
import { usePasswordAgain } from "@/components/session/use-password-again";
import { toProblem } from "@/protocol/problem";

/**
 * Something done that may take the password again (PasswordAgainField shows `again`): `send` gives it first, where it was
 * asked for. What is shown of `key` is asked for anew when it was done.
 */
export function useConfirmedChange<T, A>(key: QueryKey, change: (asked: T) => Promise<A>) {
  const client = useQueryClient();
  const mutation = useMutation({
    mutationFn: change,
    onSuccess: () => client.invalidateQueries({ queryKey: key }),
  });
  const problem = mutation.error && toProblem(mutation.error);
  const again = usePasswordAgain(problem);
  const ready = !mutation.isPending && again.ready;
  // The second click of a double click comes before the button is drawn as disabled.
  const isSending = useRef(false);
  const send = async (asked: T) => {
    if (!ready || isSending.current) return;
    isSending.current = true;
    try {
      if (!again.asked || (await again.give())) await mutation.mutateAsync(asked).catch(() => undefined);
    } finally {
      isSending.current = false;
    }
  };
  return { ...mutation, problem, again, ready, send };
}

export type ConfirmedChange<T, A> = ReturnType<typeof useConfirmedChange<T, A>>;
