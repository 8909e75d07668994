import { expect, it } from "vitest";
import { readMachineId } from "@/agent/host/machine-id";
import { temporaryFolder } from "@/agent/testing/files";

it("derives the same id as `systemd-id128 machine-id --app-specific`, and never sends the machine's id itself", async () => {
  const folder = temporaryFolder({ set: "3d1219c7c4c5404aaa1f6d2a48adfda4\n", unset: "uninitialized\n" });
  expect(await readMachineId(`${folder}/set`)).toBe("61bdc7f69007493889474e91cdf00701");
  expect(await readMachineId(`${folder}/unset`)).toBeNull();
  expect(await readMachineId(`${folder}/missing`)).toBeNull();
});
