import { expect, it, vi } from "vitest";
import { runCommand } from "@/agent/run-command";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { ProblemError, toProblem } from "@/protocol/problem";

vi.mock("@/agent/run-command");

it("a failure of drbdadm does not reveal the peers' secret", async () => {
  const stderr =
    "Command 'drbdsetup-84 connect Data --shared-secret=c0ffee --protocol=C' terminated with exit code 10";
  const detail = { command: { command: "drbdadm up Data", exitCode: 1, stderr } };
  vi.mocked(runCommand).mockRejectedValue(
    new ProblemError({ code: "command.failed", message: stderr, detail }),
  );
  const said = JSON.stringify(await drbdadm(["up", "Data"]).catch(toProblem));
  expect(said).toContain("--protocol=C");
  expect(said).not.toContain("c0ffee");
});
