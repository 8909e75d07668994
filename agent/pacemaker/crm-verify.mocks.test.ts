import { readFileSync } from "node:fs";
import { expect, it, vi } from "vitest";
import { verifyCib, warningsIn } from "@/agent/pacemaker/crm-verify";
import { runCommand } from "@/agent/run-command";
import { problemError } from "@/protocol/phrase";

vi.mock("@/agent/run-command");

/** `crm_verify --verbose --verbose` of Debian 12's Pacemaker 2.1.5 and Debian 13's 3.0.0. */
const recorded = (name: string) =>
  readFileSync(new URL(`recorded/crm-verify-${name}.txt`, import.meta.url), "utf8");

it("reports warnings of Pacemaker", () => {
  expect(warningsIn(recorded("3.0-warnings"))).toEqual([
    "warning: Support for the Master role is deprecated and will be removed in a future release. Use Promoted instead.",
    "warning: Support for the Slave role is deprecated and will be removed in a future release. Use Unpromoted instead.",
  ]);
  expect(warningsIn(recorded("2.1-warnings"))).toContain(
    "(determine_online_status) \twarning: alpha is unclean",
  );
});

it("does not take errors, or words it does not know, for warnings", () => {
  for (const said of [recorded("3.0-errors"), recorded("2.1-errors"), "", "crm_verify: no such option"])
    expect(warningsIn(said)).toBeNull();
});

const calm = "<cib><status/></cib>";
const fencing = '<cib><status><node_state uname="alpha" in_ccm="false"/></status></cib>';

/** The live cluster has finished fencing, so only a CIB that was read before causes warnings. */
function warnOfLostNodes(): void {
  vi.mocked(runCommand).mockImplementation(async (_program, _args, options) => {
    if (!options?.input?.includes("in_ccm")) return { stdout: "", stderr: "", exitCode: 0 };
    const command = { command: "crm_verify", exitCode: 78, stderr: recorded("2.1-warnings") };
    throw problemError({ code: "command.failed", params: { program: "crm_verify" }, detail: { command } });
  });
}

it("accepts a change that was made while a node waited to be fenced", async () => {
  warnOfLostNodes();
  await expect(verifyCib(fencing, fencing)).resolves.toBeUndefined();
});

it("refuses a change that causes new warnings", async () => {
  warnOfLostNodes();
  await expect(verifyCib(fencing, calm)).rejects.toMatchObject({ problem: { code: "cib.invalid" } });
});
