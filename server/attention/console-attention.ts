import type { Attention, AttentionKind } from "@/protocol/attention";
import type { ConsoleState } from "@/protocol/console-state";

/** Replaces the console's own items of one kind. Returns the same state if they are unchanged. */
export function withConsoleAttention(
  state: ConsoleState,
  kind: AttentionKind,
  items: Attention[],
): ConsoleState {
  const before = state.attention.filter((item) => item.kind === kind);
  if (JSON.stringify(before) === JSON.stringify(items)) return state;
  return { ...state, attention: [...state.attention.filter((item) => item.kind !== kind), ...items] };
}
