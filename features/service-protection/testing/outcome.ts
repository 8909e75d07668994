import type { Stand } from "@/lab/stand/stand";

/** "succeeded", or the operation's problem. Null while it runs. */
export async function outcomeOf(stand: Stand, id: string): Promise<string | null> {
  const operation = await stand.client.call("getOperation", { params: { id } });
  if ("problem" in operation) return JSON.stringify(operation.problem);
  return operation.state === "succeeded" ? operation.state : null;
}
