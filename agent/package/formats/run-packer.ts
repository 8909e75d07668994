import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { ifMissing } from "@/common/if-missing";

export class MissingPacker extends Error {}

/** Runs a packaging tool without the user's settings or the time, so that builds repeat. @throws MissingPacker */
export async function runPacker(program: string, args: string[]): Promise<string> {
  const env = {
    PATH: process.env.PATH,
    HOME: "/nonexistent",
    SOURCE_DATE_EPOCH: "1",
  } as unknown as NodeJS.ProcessEnv;
  const result = await promisify(execFile)(program, args, { env }).catch(ifMissing(null));
  if (!result) throw new MissingPacker(`${program} is not installed, so the package cannot be made.`);
  return result.stdout;
}
