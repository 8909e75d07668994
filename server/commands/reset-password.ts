import { ProblemError } from "@/protocol/problem";
import { AuditHead } from "@/server/audit/audit-head";
import { AuditLog } from "@/server/audit/audit-log";
import { Refusal } from "@/server/backup/refusal";
import { type CommandParts, requireConsoleUser, withPrisma } from "@/server/commands/with-prisma";
import { readConfig } from "@/server/config";
import { createInvitations } from "@/server/identity/invitations";
import { removeSecondFactor } from "@/server/identity/people";
import { processUsing } from "@/server/start/data-directory";

/** No user can have this name. */
const AUTHOR = "(command line)";

/** `understudy reset-password`: the way back in for an owner whom no other owner can give a link. Returns what to print. */
export async function runResetPassword(
  name: string,
  options: { secondFactor?: boolean },
  env: Record<string, string | undefined>,
): Promise<string> {
  const config = readConfig({ NODE_ENV: "production", ...env });
  await requireConsoleUser(config.dataDir);
  // A console's standby and its former machine have data too, but a link from there would not work.
  if (!(await processUsing(config.dataDir)))
    throw new Refusal(`No console runs on ${config.dataDir}. Start it, or run this command where it runs.`);
  return withPrisma(config, async (parts) => {
    const { prisma } = parts;
    const username = name.toLowerCase();
    const user = await prisma.user.findUnique({ where: { username } });
    if (!user) {
      const owners = await prisma.user.findMany({ where: { role: "owner", directoryLink: null } });
      throw new Refusal(
        `There is no user ${name}. Local owners: ${owners.map((owner) => owner.username).join(", ")}.`,
      );
    }
    const database = { prisma, state: "up" as const, onState() {}, require() {} };
    const record = await auditRecorder(
      parts,
      await AuditLog.open(database, config.dataDir, parts.log),
      username,
    );
    const { path, expiresAt } = await createInvitations(database, () => {})
      .renew(user.id, AUTHOR)
      .catch((cause: unknown) => {
        throw cause instanceof ProblemError ? new Refusal(cause.problem.message, { cause }) : cause;
      });
    await record("person.password-link");
    if (options.secondFactor) {
      await record("person.remove-second-factor");
      await prisma.$transaction((transaction) => removeSecondFactor(transaction, user.id));
    }
    const until = new Date(expiresAt).toISOString();
    return `Append this to the console's address and open it. It works once, until ${until}.\n${path}`;
  });
}

/** Returns a function that adds an entry to the audit, and throws unless it is stored. */
async function auditRecorder({ prisma, config }: CommandParts, audit: AuditLog, subject: string) {
  // An entry signed with another console's key would break the chain for good.
  const head = await AuditHead.in(config.dataDir).read();
  const isOwn = head
    ? (await prisma.auditEntry.count({ where: head })) > 0
    : !(await prisma.auditEntry.findFirst());
  if (!isOwn)
    throw new Refusal(
      `The audit in this database does not match ${config.dataDir}. Check UNDERSTUDY_DATA and DATABASE_URL. If they are right, try to sign in once and repeat this command.`,
    );
  const stored = () => prisma.auditEntry.count({ where: { user: AUTHOR } });
  return async (action: string): Promise<void> => {
    const before = await stored();
    await audit.record({
      user: AUTHOR,
      address: "",
      action,
      clusterId: null,
      operationId: null,
      subject,
      values: "{}",
      reason: "",
      outcome: "succeeded",
      problem: null,
    });
    if ((await stored()) === before) throw new Error("The audit could not be written, so no link is shown.");
  };
}
