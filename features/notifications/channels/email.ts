import { z } from "zod";
import { defineChannel, wordSchema } from "@/features/notifications/channels/channel";
import { textSchema } from "@/protocol/names";

const securities = ["starttls", "tls", "none"] as const;
const hostSchema = z
  .string()
  .regex(/^[A-Za-z0-9]([A-Za-z0-9.:-]{0,251}[A-Za-z0-9])?$/, { error: "mail-host.invalid" });
const addressSchema = z.email({ pattern: z.regexes.html5Email, error: "mail-address.invalid" }).max(254);
/** Blanks belong only to the block after them: with a choice, a mismatch would take exponential time. */
const PEM_CHAIN = /^((\s*-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----)+\s*)?$/;

export const email = defineChannel({
  settings: z.strictObject({
    host: hostSchema,
    port: z.number().int().min(1).max(65_535),
    /** `none`: for a relay of one's own network that offers no encryption; it takes no password. */
    security: z.enum(securities),
    user: textSchema.max(254).default(""),
    from: addressSchema,
    to: z.array(addressSchema).min(1).max(50),
    /** Certificates in PEM that are trusted besides the public ones. */
    authority: z
      .string()
      .max(20_000)
      .refine((text) => PEM_CHAIN.test(text), { error: "certificate.invalid" })
      .default(""),
  }),
  secrets: z.strictObject({ password: wordSchema.optional() }),
  form: [
    { name: "to", input: "list" },
    { name: "from", input: "text" },
    { name: "host", input: "text", destination: true },
    { name: "port", input: "number", initial: 587, destination: true },
    { name: "security", input: "choice", choices: securities, initial: "starttls", destination: true },
    { name: "user", input: "text", optional: true },
    { name: "password", input: "password", secret: true, optional: true },
    { name: "authority", input: "lines", optional: true, destination: true },
  ],
  limits: { gapMs: 0, bytes: 100_000 },
  request({ settings: { host, port, security, user, from, to, authority }, secrets }, { id, title, text }) {
    const { password } = secrets;
    return {
      by: "smtp",
      server: { host, port, security, authority },
      from,
      to,
      subject: title,
      text,
      id,
      login: user && password && security !== "none" ? { user, password } : null,
    };
  },
  /** The mail program's own errors say it. */
  refusal: () => null,
});
