import { z } from "zod";
import { idSchema } from "@/protocol/names";
import { phraseSchema } from "@/protocol/problem";

export const tools = ["pcs", "crm"] as const;
export type Tool = (typeof tools)[number];

const scriptsSchema = z.strictObject({
  pcs: z.string().describe("a shell script; empty: the tool has no command for it"),
  crm: z.string(),
  notes: z.array(phraseSchema).describe("what the commands leave out"),
});
export type Scripts = z.infer<typeof scriptsSchema>;

const params = z.strictObject({ id: idSchema });
const none = z.strictObject({});

export const commandApi = <Request extends z.ZodType>(request: Request) =>
  ({
    /** The commands of pcs and crm for an operation on this cluster. Changes nothing. */
    previewCommands: {
      audit: null,
      method: "post",
      path: "/api/v1/clusters/{id}/commands",
      params,
      query: none,
      body: request,
      answer: scriptsSchema,
    },
    /** The same for a recorded operation. */
    getOperationCommands: {
      audit: null,
      method: "get",
      path: "/api/v1/operations/{id}/commands",
      params,
      query: none,
      body: none,
      answer: scriptsSchema,
    },
  }) as const;
