import { type CommandResult, tryCommand } from "@/lab/run-command";

/** The built command `understudy`, as a program with this token calls it. */
export const commandLine =
  (url: string, token: string) =>
  (...argv: string[]): Promise<CommandResult> =>
    tryCommand([process.execPath, "dist/understudy.cjs", ...argv], {
      timeoutMs: 90_000,
      env: { UNDERSTUDY_URL: url, UNDERSTUDY_TOKEN: token },
    });
