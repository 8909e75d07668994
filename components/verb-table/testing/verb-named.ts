import { verbTable } from "@/components/verb-table/verbs";
import type { Verb } from "@/components/verbs/verb";

export function verbNamed(id: string): Verb {
  const verb = verbTable.find((each) => each.id === id);
  if (!verb) throw new Error(`There is no verb ${id}.`);
  return verb;
}
