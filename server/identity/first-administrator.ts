import { randomBytes, randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { Config } from "@/server/config";
import type { PrismaClient } from "@/server/database/generated/client";
import type { FirstSignIn } from "@/server/identity/first-sign-in";
import { credentialsOf } from "@/server/identity/invitations";
import { PASSWORD_MIN, passwordFault } from "@/server/identity/password-policy";
import { hashPassword } from "@/server/identity/sign-in";
import { isOutputStored } from "@/server/start/journal";
import { StartFault } from "@/server/start/start-fault";

/**
 * When there is no user yet, makes "admin", an owner. Its password is random, or the text of UNDERSTUDY_FIRST_PASSWORD_FILE;
 * a random one is written to `firstSignIn` and told once by `tell`, never through the log. Where the output is stored,
 * only the file contains it.
 */
export async function ensureFirstAdministrator(
  prisma: PrismaClient,
  config: Pick<Config, "firstPasswordFile">,
  firstSignIn: FirstSignIn,
  tell: (text: string) => void,
  isStored = isOutputStored(),
): Promise<void> {
  if ((await prisma.user.count()) > 0) return;
  const given = config.firstPasswordFile && (await readGiven(config.firstPasswordFile));
  if (given !== null && (await passwordFault(given, "admin")) !== null) {
    throw new StartFault(
      `The password in ${config.firstPasswordFile} is shorter than ${PASSWORD_MIN} characters, or a common one. Choose another.`,
    );
  }
  const password = given ?? randomBytes(12).toString("base64url");
  if (given === null) await firstSignIn.write("admin", password);
  await prisma.user.create({
    data: { ...credentialsOf(randomUUID(), "admin", await hashPassword(password)), role: "owner" },
  });
  if (given === null) {
    tell(
      isStored
        ? `First sign-in: user admin. The password is in ${firstSignIn.file}, which is deleted once you have changed it.\n`
        : `First sign-in: user admin, password ${password}  (also in ${firstSignIn.file}, which is deleted once you have changed it)\n`,
    );
  }
}

const readGiven = async (file: string) =>
  (
    await readFile(file, "utf8").catch((cause: NodeJS.ErrnoException) => {
      throw new StartFault(
        `${file} (UNDERSTUDY_FIRST_PASSWORD_FILE) ${cause.code === "ENOENT" ? "does not exist" : "cannot be read by the console's user"}.`,
        { cause },
      );
    })
  ).trim();
