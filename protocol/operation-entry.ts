import type { z } from "zod";
import type { notCancellable } from "@/features/words.en";
import type { PhraseCode } from "@/protocol/phrase";

/**
 * Whether operations of a type can be cancelled. `possible`: the operation ends at the next safe moment, usually while it
 * waits for the cluster. Any other value is the reason why not, and a key of the browsers' texts.
 */
export type Cancellation =
  | "possible"
  | "short"
  | "all-or-nothing"
  | "package-manager"
  | "engine"
  | keyof typeof notCancellable;

/** A sentence that says why an operation has no commands in pcs and crm. */
export type NoCommands = Extract<PhraseCode, `commands.none-${string}`>;

type RequestSchema = z.ZodObject<{ type: z.ZodLiteral<string> }>;

/** An operation of a feature. */
export interface OperationEntry<Request extends RequestSchema> {
  request: Request;
  cancellation: Cancellation;
  /**
   * How to do the same without the console.
   * - `change`: pcs and crm commands, from the difference between the definitions before and after.
   * - a function: one line of another program (protocol/shell-line.ts). Its comment says where it runs.
   */
  commands: "change" | NoCommands | ((request: z.output<Request>) => string);
}

/** Gives `commands` the type of the request. */
export const operationEntry = <Request extends RequestSchema>(
  entry: OperationEntry<Request>,
): OperationEntry<Request> => entry;

type Entries = readonly { request: RequestSchema }[];
export type TypeOf<List extends Entries> = List[number]["request"]["shape"]["type"]["value"];

/** A table with one value for each entry, by the operation's type. */
export const byType = <List extends Entries, Value>(
  entries: List,
  read: (entry: List[number]) => Value,
): Record<TypeOf<List>, Value> =>
  Object.fromEntries(entries.map((entry) => [entry.request.shape.type.value, read(entry)])) as Record<
    TypeOf<List>,
    Value
  >;
