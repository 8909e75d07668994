import { paramText } from "@/protocol/duration-text";
import { phrases } from "@/protocol/phrases/all";
import { type Phrase, type Problem, ProblemError } from "@/protocol/problem";

export type PhraseCode = keyof typeof phrases;
export type Params = Phrase["params"];

type NamesIn<Text extends string> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Name | NamesIn<Rest>
  : never;
/** Names of the parameters in a code's text. */
export type ParamOf<Code extends PhraseCode> = NamesIn<(typeof phrases)[Code]>;
/** Parameters of a code's text. Additional ones are allowed. */
export type ParamsOf<Code extends PhraseCode> = { [Name in ParamOf<Code>]: string | number } & Params;

/** The parameters as the last argument of a function; optional if the text has none. */
export type ParamsArgument<Code extends PhraseCode> = [ParamOf<Code>] extends [never]
  ? [params?: Params]
  : [params: ParamsOf<Code>];

/** A code's English with its parameters filled in. */
export const englishOf = (code: PhraseCode, params: Params = {}): string =>
  phrases[code].replace(/\{(\w+)\}/g, (whole, name: string) =>
    String(paramText(name, params[name] ?? whole, "en")),
  );

/** A text for users: browsers translate its code, logs and API clients get the English. */
export const phrase = <Code extends PhraseCode>(code: Code, ...[params]: ParamsArgument<Code>): Phrase =>
  phraseOf(code, params);

/** Like {@link phrase}, for a code that is chosen at run time: its parameters are not type-checked. */
export const phraseOf = (code: PhraseCode, params: Params = {}): Phrase => ({
  code,
  params,
  fallback: englishOf(code, params),
});

/** Error codes of form fields. */
export type FieldCode = FieldIn<PhraseCode>;
type FieldIn<Code> = Code extends `field.${infer Field}` ? Field : never;
type Detail = Omit<Problem["detail"], "fields"> & { fields?: Record<string, FieldCode> };

type ProblemOf<Code extends PhraseCode> = { code: Code; detail?: Detail } & ([ParamOf<Code>] extends [never]
  ? { params?: Params }
  : { params: ParamsOf<Code> });

/** An error whose text is in the table of phrases. */
export const problemError = <Code extends PhraseCode>(problem: ProblemOf<Code>, options?: ErrorOptions) =>
  new ProblemError({ ...problem, message: englishOf(problem.code, problem.params) }, options);

/** The error for a refusal. Its details list the other reasons. */
export function refusalError(
  { code, params, fallback }: Phrase,
  others: readonly Phrase[] = [],
): ProblemError {
  const text = others.map((each) => each.fallback).join("\n");
  return new ProblemError({ code, params, message: fallback, detail: text ? { text } : {} });
}
