import { expect, it } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";
import { readTransports } from "@/features/storage/shared-disks/agent/read-transports";

// The lab has no such adapters, so these files are written by the test, not recorded.
const files = {
  "fc_host/host1/port_state": "Online\n",
  "fc_host/host2/port_state": "Linkdown\n",
  "sas_phy/phy-0:0/negotiated_linkrate": "12.0 Gbit\n",
  "nvme/nvme0/state": "connecting\n",
  "infiniband/mlx5_0/ports/1/state": "4: ACTIVE\n",
};

it("every port is listed with the state of its link", async () => {
  expect((await readTransports(temporaryFolder(files))).map(({ name, isUp }) => `${name} ${isUp}`)).toEqual([
    "host1 true",
    "host2 false",
    "phy-0:0 true",
    "nvme0 false",
    "mlx5_0/ports/1 true",
  ]);
});
