import { z } from "zod";

/** SHA-256, hex. */
export const digestSchema = z.string().regex(/^[0-9a-f]{64}$/);

/** An agent does not download a package that is announced as larger than this. */
export const PACKAGE_BYTES_MAX = 32 * 1024 * 1024;

/**
 * The agent that a console hands out, in one format. The digest of its program identifies a build, because
 * different builds may have the same version.
 */
export const agentPackageSchema = z.strictObject({
  version: z.string().min(1).max(100),
  /** Of the program; agents report the same digest. */
  digest: digestSchema,
  packageDigest: digestSchema,
  packageBytes: z.number().int().min(1).max(PACKAGE_BYTES_MAX),
});
export type AgentPackage = z.infer<typeof agentPackageSchema>;

export const packageFormats = ["deb", "rpm"] as const;
export type PackageFormat = (typeof packageFormats)[number];

/** The file understudy-agent.json of a build. It describes the Debian package, and the RPM if the build has one. */
export const agentBuildSchema = agentPackageSchema.extend({
  rpm: agentPackageSchema.pick({ packageDigest: true, packageBytes: true }).optional(),
});
export type AgentBuild = z.infer<typeof agentBuildSchema>;

/** How an update went on a server. All but `updated` and `going`: the agent before is back. */
export const updateOutcomes = ["none", "going", "updated", "not-installed", "ends", "unheard"] as const;
export const updateOutcomeSchema = z.enum(updateOutcomes);
