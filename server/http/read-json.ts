import { problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";

/** They hold for every request, and are checked before its schema, which takes time for each wrong value. */
export const bodyLimits = { entries: 5000, values: 20_000, depth: 32 };

/**
 * A body of ours, {} where there is none: JSON by its content type, as other types are those that forms of foreign sites
 * can send without asking. @throws ProblemError `input.invalid` | `input.incomplete` | `input.too-complex`
 */
export async function readJson(request: Pick<Request, "headers" | "text">): Promise<unknown> {
  const text = await request.text().catch((cause: unknown) => {
    throw problemError({ code: "input.incomplete" }, { cause });
  });
  if (text === "") return {};
  const body = parse(text, request.headers);
  requireWithinLimits(body);
  return body;
}

function parse(text: string, headers: Headers): unknown {
  try {
    if (headers.get("content-type")?.split(";")[0]?.trim() === "application/json") return JSON.parse(text);
  } catch {
    // Answered below, without the parser's words, which quote the text.
  }
  throw new ProblemError({
    code: "input.invalid",
    message: "The request's body is not JSON (content-type application/json). Nothing was changed.",
  });
}

function requireWithinLimits(body: unknown): void {
  let values = 0;
  const isWithin = (value: unknown, depth: number): boolean => {
    if (++values > bodyLimits.values || depth > bodyLimits.depth) return false;
    if (typeof value !== "object" || value === null) return true;
    const entries = Object.values(value);
    return entries.length <= bodyLimits.entries && entries.every((entry) => isWithin(entry, depth + 1));
  };
  if (!isWithin(body, 0)) throw problemError({ code: "input.too-complex", params: bodyLimits });
}
