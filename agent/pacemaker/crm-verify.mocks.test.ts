import { expect, it, vi } from "vitest";
import { verifyCib, warningsIn } from "@/agent/pacemaker/crm-verify";
import { runCommand } from "@/agent/run-command";
import { recorded } from "@/agent/testing/files";
import { commandFailure, printed } from "@/agent/testing/task-doubles";

vi.mock("@/agent/run-command");

/** `crm_verify --verbose --verbose` of Debian 12's Pacemaker 2.1.5 and Debian 13's 3.0.0. */
const outputOf = (name: string) => recorded(`pacemaker/crm-verify-${name}.txt`);

it("reports warnings of Pacemaker", () => {
  expect(warningsIn(outputOf("3.0-warnings"))).toEqual([
    "warning: Support for the Master role is deprecated and will be removed in a future release. Use Promoted instead.",
    "warning: Support for the Slave role is deprecated and will be removed in a future release. Use Unpromoted instead.",
  ]);
  expect(warningsIn(outputOf("2.1-warnings"))).toContain(
    "(determine_online_status) \twarning: alpha is unclean",
  );
});

it("does not take errors, or words it does not know, for warnings", () => {
  for (const said of [outputOf("3.0-errors"), outputOf("2.1-errors"), "", "crm_verify: no such option"])
    expect(warningsIn(said)).toBeNull();
});

const calm = "<cib><status/></cib>";
const fencing = '<cib><status><node_state uname="alpha" in_ccm="false"/></status></cib>';

/** The live cluster has finished fencing, so only a CIB that was read before causes warnings. */
function warnOfLostNodes(): void {
  vi.mocked(runCommand).mockImplementation(async (_program, _args, options) => {
    if (!options?.input?.includes("in_ccm")) return printed("");
    throw commandFailure("crm_verify", 78, outputOf("2.1-warnings"));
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
