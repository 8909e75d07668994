import { expect, it, vi } from "vitest";
import { runCommand } from "@/agent/run-command";
import { demote } from "@/features/storage/replicated-disks/agent/demote";
import { stopDrbd } from "@/features/storage/replicated-disks/agent/stop-drbd";
import { ProblemError } from "@/protocol/problem";

vi.mock("@/agent/run-command");

/** Recorded from drbdadm 9.22 with DRBD 8.4. */
const HELD_OPEN = `0: State change failed: (-12) Device is held open by someone
Command 'drbdsetup-84 secondary 0' terminated with exit code 11`;
/** The last line of a recorded refusal to stop. */
const NOT_STOPPED = "Command 'drbdsetup-84 down Data' terminated with exit code 11";

/** drbdadm fails with each of these texts in turn, and then succeeds. */
function drbdRefuses(...refusals: string[]) {
  const disk = { obeyed: [] as string[] };
  vi.mocked(runCommand).mockImplementation(async (program, args) => {
    if (program === "drbdadm") {
      const stderr = refusals.shift();
      if (stderr !== undefined)
        throw new ProblemError({
          code: "command.failed",
          message: stderr,
          params: { program },
          detail: { command: { command: program, exitCode: 11, stderr } },
        });
      disk.obeyed.push(args.join(" "));
    }
    return { stdout: "", stderr: "", exitCode: 0 };
  });
  return disk;
}

it("demotes a copy once a scan has closed its device", async () => {
  const disk = drbdRefuses(HELD_OPEN, HELD_OPEN);
  await demote("Data");
  expect(disk.obeyed).toEqual(["secondary Data"]);
});

it("does not retry a demotion after another error", async () => {
  drbdRefuses("another error");
  await expect(demote("Data")).rejects.toThrow("another error");
});

it("stops a disk once DRBD no longer refuses", async () => {
  const disk = drbdRefuses(NOT_STOPPED, NOT_STOPPED);
  await stopDrbd("Data");
  expect(disk.obeyed).toEqual(["down Data"]);
});

it("does not wait to stop a disk that is in use", async () => {
  drbdRefuses(HELD_OPEN);
  await expect(stopDrbd("Data")).rejects.toThrow("held open");
});
