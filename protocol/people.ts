import { z } from "zod";
import { idSchema, instantSchema } from "@/protocol/names";
import { clusterRoles, roles } from "@/protocol/role-order";

export const roleSchema = z.enum(roles);
export const rightsSchema = z.strictObject({
  /** The role for the whole console; null: only the roles on single clusters apply. */
  console: roleSchema.nullable(),
  clusters: z.record(idSchema, z.enum(clusterRoles)),
});
/** The signed-in user and their rights. */
export const youSchema = z.strictObject({
  user: z.strictObject({ id: idSchema, name: z.string() }),
  rights: rightsSchema,
  /** What it takes to ask for an operation (by its type) or for an endpoint, as far as that can be told beforehand. */
  needs: z.record(z.string(), z.strictObject({ role: roleSchema, on: z.enum(["console", "cluster"]) })),
});
export type You = z.infer<typeof youSchema>;

/** A user name. Lowercase only, so that users need not remember its case. */
export const personNameSchema = z.string().regex(/^[a-z][a-z0-9_.]{2,29}$/, { error: "person-name.invalid" });
/** A password as typed. server/identity/password-policy.ts checks the strength of new ones. */
export const passwordSchema = z.string().min(1).max(128);
const sessionIdSchema = z.string().regex(/^[A-Za-z0-9_-]{8,64}$/);
export const invitationSecretSchema = z
  .string()
  .regex(/^[A-Za-z0-9_-]{43}$/, { error: "invitation.malformed" });

/** Why the directory gives a person no access. */
export const directoryRefusalSchema = z.enum([
  "no-group",
  "removed",
  "disabled",
  "unreadable",
  "too-many-groups",
  "off",
]);
export type DirectoryRefusal = z.infer<typeof directoryRefusalSchema>;

export const personSchema = z.strictObject({
  id: idSchema,
  name: z.string(),
  rights: rightsSchema,
  disabledAt: instantSchema.nullable(),
  createdAt: instantSchema,
  /** null: no session is kept that began. */
  lastSignInAt: instantSchema.nullable(),
  sessions: z.number().int().describe("that stand now"),
  secondFactor: z.boolean().describe("signing in takes a code besides the password"),
  password: z.boolean().describe("false: signs in through the identity provider alone"),
  linked: z.boolean().describe("to an account at the identity provider"),
  directory: z
    .strictObject({ dn: z.string(), refusal: directoryRefusalSchema.nullable() })
    .nullable()
    .describe("null: a local person. Otherwise password and rights come from LDAP or Active Directory"),
});
export type Person = z.infer<typeof personSchema>;

export const personSessionSchema = z.strictObject({
  id: sessionIdSchema,
  createdAt: instantSchema,
  /** When something was last asked or done with it. */
  seenAt: instantSchema,
  expiresAt: instantSchema,
  address: z.string().nullable(),
  browser: z.string().nullable(),
  /** The one that asks. */
  own: z.boolean(),
});
export type PersonSession = z.infer<typeof personSessionSchema>;

export const invitationSchema = z.strictObject({
  id: idSchema,
  name: z.string(),
  rights: rightsSchema,
  createdBy: z.string(),
  createdAt: instantSchema,
  expiresAt: instantSchema,
  /** Set: not a new person, but a new password for one that is there. */
  renews: z.boolean(),
});
export type Invitation = z.infer<typeof invitationSchema>;

/** The secret is in the path's fragment, which browsers do not send. It is returned only once. */
const withLink = invitationSchema.extend({ path: z.string().describe("/invitation#…") });

const none = z.strictObject({});
const ofPerson = z.strictObject({ id: idSchema });
const toOpen = { params: none, query: none };

/** The endpoints about people, part of the table in api.ts. */
export const peopleApi = {
  listPeople: {
    audit: null,
    method: "get",
    path: "/api/v1/people",
    ...toOpen,
    body: none,
    answer: z.array(personSchema),
  },
  /** Problem `person.last-owner`: one owner must remain. */
  changeRights: {
    audit: "person.change-rights",
    method: "put",
    path: "/api/v1/people/{id}/rights",
    params: ofPerson,
    query: none,
    body: rightsSchema,
    answer: none,
  },
  /** Disabling ends all sessions; the person, and what it did, stays on record. */
  disablePerson: {
    audit: "person.disable",
    method: "put",
    path: "/api/v1/people/{id}/disabled",
    params: ofPerson,
    query: none,
    body: z.strictObject({ disabled: z.boolean() }),
    answer: none,
  },
  /** A link by which the person sets a new password; the old one holds until then. */
  createPasswordLink: {
    audit: "person.password-link",
    method: "post",
    path: "/api/v1/people/{id}/password-links",
    params: ofPerson,
    query: none,
    body: none,
    answer: withLink,
  },
  listSessions: {
    inPerson: true,
    audit: null,
    method: "get",
    path: "/api/v1/people/{id}/sessions",
    params: ofPerson,
    query: none,
    body: none,
    answer: z.array(personSessionSchema),
  },
  endSession: {
    inPerson: true,
    audit: "session.end",
    method: "delete",
    path: "/api/v1/people/{id}/sessions/{session}",
    params: ofPerson.extend({ session: sessionIdSchema }),
    query: none,
    body: none,
    answer: none,
  },
  /** For a user who lost it. The password alone signs in again, and all their sessions end. */
  removeSecondFactor: {
    audit: "person.remove-second-factor",
    method: "delete",
    path: "/api/v1/people/{id}/second-factor",
    params: ofPerson,
    query: none,
    body: none,
    answer: none,
  },
  /** Its account at the identity provider opens nothing any more, and its other sessions end. Problem `provider.only-way`. */
  unlinkProvider: {
    audit: "person.unlink-provider",
    method: "delete",
    path: "/api/v1/people/{id}/provider-link",
    inPerson: true,
    params: ofPerson,
    query: none,
    body: none,
    answer: none,
  },
  listInvitations: {
    audit: null,
    method: "get",
    path: "/api/v1/invitations",
    ...toOpen,
    body: none,
    answer: z.array(invitationSchema),
  },
  createInvitation: {
    audit: "person.invite",
    method: "post",
    path: "/api/v1/invitations",
    ...toOpen,
    body: z.strictObject({
      name: personNameSchema,
      rights: rightsSchema,
      validHours: z.number().int().min(1).max(168).default(48),
    }),
    answer: withLink,
  },
  withdrawInvitation: {
    audit: "person.withdraw-invitation",
    method: "delete",
    path: "/api/v1/invitations/{id}",
    params: ofPerson,
    query: none,
    body: none,
    answer: none,
  },
  /** Whom an invitation is for. A post, so that the secret is in no address. */
  readInvitation: {
    open: true,
    audit: null,
    method: "post",
    path: "/api/v1/invitation-lookups",
    ...toOpen,
    body: z.strictObject({ secret: invitationSecretSchema }),
    answer: z.strictObject({ name: z.string(), expiresAt: instantSchema, renews: z.boolean() }),
  },
  /** Sets the password and uses the invitation up. Signing in is the next step. */
  acceptInvitation: {
    open: true,
    audit: "person.join",
    method: "post",
    path: "/api/v1/invitation-acceptances",
    ...toOpen,
    body: z.strictObject({ secret: invitationSecretSchema, password: passwordSchema }),
    answer: z.strictObject({ name: z.string(), renews: z.boolean() }),
  },
  /** Re-authenticates for dangerous actions. Valid for a few minutes, in this session only. */
  confirmPassword: {
    inPerson: true,
    audit: "session.confirm-password",
    method: "post",
    path: "/api/v1/session/confirmations",
    ...toOpen,
    body: z.strictObject({ password: passwordSchema }),
    answer: z.strictObject({ until: instantSchema }),
  },
  /** One's own password. Ends one's other sessions. */
  changePassword: {
    inPerson: true,
    audit: "session.change-password",
    method: "put",
    path: "/api/v1/session/password",
    ...toOpen,
    body: z.strictObject({ current: passwordSchema, password: passwordSchema }),
    answer: none,
  },
} as const;
