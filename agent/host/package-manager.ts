import { type CommandOptions, runCommand } from "@/agent/run-command";
import { HOUR_MS } from "@/common/time-units";

/** A package's script that hangs must not keep the cluster busy for ever. */
export const INSTALLED_WITHIN_MS = 6 * HOUR_MS;

/** Completes an installation that a power cut interrupted. The installation that follows shows whether it worked. */
export async function finishInterrupted(given: CommandOptions): Promise<void> {
  const options = { ...given, accept: "any" } as const;
  await runCommand("dpkg", ["--force-confold", "--configure", "--pending"], options);
  const settings = [
    "--yes",
    "--no-remove",
    "--no-install-recommends",
    "--option=Dpkg::Options::=--force-confold",
  ];
  await runCommand("apt-get", ["install", "--fix-broken", ...settings], options);
}
