import { z } from "zod";
import { filePathSchema, textSchema } from "@/protocol/names";

const endpointSchema = z
  .url({ protocol: /^https?$/, error: "backup.store-address" })
  .max(500)
  .refine((text) => /^https?:\/\/[^/?#@]+(\/[^?#]*)?$/.test(text), { error: "backup.store-address" });

const IP_ENDPOINT = /^https?:\/\/(\[|[\d.]+([:/]|$))/;

/** Where backups go. */
export const backupPlaceSchema = z.discriminatedUnion("kind", [
  z.strictObject({
    kind: z.literal("directory"),
    /** On the console's machine. */
    path: filePathSchema,
  }),
  z
    .strictObject({
      kind: z.literal("s3"),
      /** Address of an S3-compatible store: `https://s3.example.com`. Backups there must be encrypted. */
      endpoint: endpointSchema,
      region: textSchema.trim().min(1).max(100),
      bucket: z.string().regex(/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/, { error: "backup.bucket" }),
      /** The bucket is addressed as `bucket.s3.example.com`, not in the path. */
      bucketInHost: z.literal(true).optional(),
      /** Put before the names of the backups; empty: none. */
      folder: z
        .string()
        .max(500)
        .regex(/^$|^[\w.-]+(\/[\w.-]+)*$/, { error: "backup.folder" }),
      accessKey: textSchema.trim().min(1).max(500),
    })
    .refine(({ endpoint, bucketInHost }) => !bucketInHost || !IP_ENDPOINT.test(endpoint), {
      path: ["endpoint"],
      error: "backup.store-needs-name",
    }),
]);
export type BackupPlace = z.infer<typeof backupPlaceSchema>;
export type BackupPlaceOf<K extends BackupPlace["kind"]> = Extract<BackupPlace, { kind: K }>;

export const backupSecretsSchema = z.strictObject({
  /** Encrypts the backups; empty: removes it. */
  passphrase: z.string().max(1000).optional(),
  /** Of the S3 access key. */
  secretKey: z.string().max(1000).optional(),
});
export type BackupSecrets = z.infer<typeof backupSecretsSchema>;
