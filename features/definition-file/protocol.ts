import { z } from "zod";
import { configurationChangeSchema, propertyChangeSchema } from "@/protocol/configuration-change";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { cibIdSchema, idSchema, parametersSchema, revisionSchema } from "@/protocol/names";
import { operationEntry } from "@/protocol/operation-entry";
import { phraseSchema } from "@/protocol/problem";
import { simulationSchema } from "@/protocol/simulation";

const params = z.strictObject({ id: idSchema });
const none = z.strictObject({});
/** Limited by the size of a request. The audit does not record fields of this name. */
const fileText = z.string().describe("the contents of an exported file");

const missingSecretSchema = z.strictObject({ resource: z.string(), parameter: z.string() });
export type MissingSecret = z.infer<typeof missingSecretSchema>;

export const definitionFileApi = {
  /** The newest revision as a file, without passwords. */
  exportDefinition: {
    file: true,
    audit: null,
    method: "get",
    path: "/api/v1/clusters/{id}/definition-file",
    params,
    query: none,
    body: none,
    answer: z.strictObject({
      name: z.string().regex(/^[\w.-]+$/),
      type: z.literal("application/json"),
      text: z.string(),
    }),
  },
  /** What `definition.import` would change, and what the cluster would do then. Changes nothing. */
  previewImport: {
    audit: "run.read",
    method: "post",
    path: "/api/v1/clusters/{id}/import-previews",
    params,
    query: none,
    body: z.strictObject({ fileText }),
    answer: z.strictObject({
      revision: z.number(),
      source: z.strictObject({ name: z.string(), revision: z.number(), exportedAt: z.number() }),
      changes: z.array(configurationChangeSchema),
      properties: z.array(propertyChangeSchema),
      warnings: z.array(phraseSchema),
      simulation: simulationSchema,
      missingSecrets: z.array(missingSecretSchema).describe("the import needs their values in `secrets`"),
    }),
  },
} as const;

const definitionFileOperations = [
  /** Replaces groups, resources, constraints and options with those of a file. */
  operationEntry({
    request: z.strictObject({
      id: idSchema,
      clusterId: idSchema,
      type: z.literal("definition.import"),
      expectedRevision: revisionSchema,
      fileText,
      secrets: z
        .record(cibIdSchema, parametersSchema)
        .default({})
        .describe("resource → parameter → value, for the preview's `missingSecrets`"),
    }),
    cancellation: "all-or-nothing",
    commands: "change",
  }),
] as const;

export const definitionFileProtocol = {
  api: definitionFileApi,
  operations: definitionFileOperations,
} as const satisfies FeatureProtocol;
