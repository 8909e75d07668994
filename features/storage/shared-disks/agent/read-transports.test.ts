import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { readTransports } from "@/features/storage/shared-disks/agent/read-transports";

// The lab has no such adapters, so these files are written by the test, not recorded.
const files = {
  "fc_host/host1/port_state": "Online",
  "fc_host/host2/port_state": "Linkdown",
  "sas_phy/phy-0:0/negotiated_linkrate": "12.0 Gbit",
  "nvme/nvme0/state": "connecting",
  "infiniband/mlx5_0/ports/1/state": "4: ACTIVE",
};

it("every port is listed with the state of its link", async ({ onTestFinished }) => {
  const root = await mkdtemp(join(tmpdir(), "understudy-ports-"));
  onTestFinished(() => rm(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), `${text}\n`);
  }
  expect((await readTransports(root)).map(({ name, isUp }) => `${name} ${isUp}`)).toEqual([
    "host1 true",
    "host2 false",
    "phy-0:0 true",
    "nvme0 false",
    "mlx5_0/ports/1 true",
  ]);
});
