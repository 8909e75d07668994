import { z } from "zod";
import { idSchema, instantSchema } from "@/protocol/names";
import { directoryRefusalSchema, rightsSchema, roleSchema } from "@/protocol/people";
import { problemSchema } from "@/protocol/problem";

export const directoryKinds = ["active-directory", "ldap"] as const;
export const directorySecurities = ["ldaps", "starttls"] as const;
const DIRECTORY_SERVERS_MAX = 5;
export const DIRECTORY_GROUPS_MAX = 100;

const line = (max: number) =>
  z
    .string()
    .max(max)
    .regex(/^[^\p{Cc}\p{Cs}]*$/u, { error: "text.control-characters" });
const dnSchema = line(1000).min(1);

const serverSchema = z
  .string()
  .max(260)
  .regex(/^([A-Za-z0-9][A-Za-z0-9.-]*|\[[0-9A-Fa-f:]+\])(:[1-9]\d{0,4})?$/, {
    error: "directory.server-invalid",
  })
  .refine((server) => URL.canParse(`ldap://${server}`), { error: "directory.server-invalid" })
  .describe("HOST or HOST:PORT");

export const groupRoleSchema = z
  .strictObject({
    group: dnSchema.describe("its name or DN; answers have the DN"),
    clusterId: idSchema.nullable().describe("null: the whole console"),
    role: roleSchema,
  })
  .refine(({ clusterId, role }) => clusterId === null || role !== "owner", {
    path: ["role"],
    error: "value.not-a-choice",
  });
export type GroupRole = z.infer<typeof groupRoleSchema>;

export const directorySettingsSchema = z.strictObject({
  kind: z.enum(directoryKinds),
  servers: z.array(serverSchema).min(1).max(DIRECTORY_SERVERS_MAX).describe("replicas of one directory"),
  security: z.enum(directorySecurities),
  authority: z.string().max(20_000).default("").describe("PEM; empty: the authorities that Node trusts"),
  searchAccount: dnSchema.describe("its DN; for Active Directory also name@domain"),
  base: dnSchema.describe("people and groups are below it"),
  shortDomain: line(63).default("").describe("DOMAIN of DOMAIN\\name; empty: the base's first dc"),
  nameAttribute: z
    .string()
    .regex(/^[A-Za-z][A-Za-z0-9-]{0,63}$/)
    .default("uid")
    .describe("not used for Active Directory"),
  groups: z.array(groupRoleSchema).max(DIRECTORY_GROUPS_MAX),
});
export type DirectorySettings = z.infer<typeof directorySettingsSchema>;

/** Where the search account's password is sent. A stored password is used for this destination only. */
export const destinationOf = ({ servers, security, authority, searchAccount }: DirectorySettings): string =>
  JSON.stringify([servers, security, authority, searchAccount]);

const draftSchema = directorySettingsSchema.extend({
  password: z
    .string()
    .min(1)
    .max(1000)
    .optional()
    .describe("of the search account; required if servers, security, authority or account change"),
});
export type DirectoryDraft = z.infer<typeof draftSchema>;

const directoryStateSchema = z.strictObject({
  settings: directorySettingsSchema.nullable(),
  lastCheck: z
    .strictObject({ at: instantSchema, problem: problemSchema.nullable() })
    .nullable()
    .describe("null: none since the console started"),
});
export type DirectoryState = z.infer<typeof directoryStateSchema>;

const directoryTestSchema = z.strictObject({
  servers: z.array(z.strictObject({ server: z.string(), problem: problemSchema.nullable() })),
  problem: problemSchema.nullable().describe("with a group or the person"),
  person: z
    .strictObject({
      dn: z.string(),
      groups: z.array(z.strictObject({ dn: z.string(), mapped: z.boolean() })),
      rights: rightsSchema,
      refusal: directoryRefusalSchema.nullable(),
    })
    .nullable(),
  losing: z.array(z.string()).describe("the people who would lose a role with these settings"),
});
export type DirectoryTest = z.infer<typeof directoryTestSchema>;

const none = z.strictObject({});
const directory = { path: "/api/v1/directory", params: none, query: none } as const;

/** The endpoints about LDAP and Active Directory, part of the table in api.ts. */
export const directoryApi = {
  getDirectory: { ...directory, audit: null, method: "get", body: none, answer: directoryStateSchema },
  /** Saves only settings that work, and applies them to everybody before it answers. */
  changeDirectory: {
    ...directory,
    audit: "directory.change",
    method: "put",
    body: draftSchema,
    answer: directoryStateSchema,
  },
  /** The directory's people lose their sessions, tokens and roles. */
  removeDirectory: { ...directory, audit: "directory.remove", method: "delete", body: none, answer: none },
  /** Tries settings without saving them. `name`: a person to look up, as typed at sign-in. */
  testDirectory: {
    ...directory,
    audit: "directory.test",
    method: "post",
    path: "/api/v1/directory/tests",
    body: draftSchema.extend({ name: line(255).default("") }),
    answer: directoryTestSchema,
  },
  /** Compares the directory's people with the directory now, as the console does every minute. */
  checkDirectory: {
    ...directory,
    audit: "directory.check",
    method: "post",
    path: "/api/v1/directory/checks",
    body: none,
    answer: directoryStateSchema,
  },
} as const;
