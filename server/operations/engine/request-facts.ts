import { z } from "zod";
import { fenceActionSchema } from "@/protocol/fence-action";
import type { Operation } from "@/protocol/operation";

const change = z.object({
  type: z.literal("configuration.change"),
  edits: z.array(z.object({ type: z.string() })),
});
const fencing = z.object({ type: z.literal("node.fence"), action: fenceActionSchema });

/** What an operation's name needs besides its type. `request` may be a stored one of an older version. */
export function requestFacts(request: unknown): Pick<Operation, "edits" | "fenceAction"> {
  const edits = change.safeParse(request).data?.edits;
  if (edits) return { edits: [...new Set(edits.map(({ type }) => type))] };
  const fenceAction = fencing.safeParse(request).data?.action;
  return fenceAction ? { fenceAction } : {};
}
