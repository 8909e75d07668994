import { describe } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import { startWebServers, THREE } from "@/features/load-balancing/testing/farm-lab";
import { haproxyCases } from "@/features/load-balancing/testing/haproxy-cases";
import { sharesCases } from "@/features/load-balancing/testing/shares-cases";
import { makeCluster } from "@/lab/stand/stand";

let scene: DiskScene;
setDiskScene(
  "farms",
  { kernel: "machine", servers: 4 },
  (ready) => {
    scene = ready;
  },
  async (stand) => {
    await startWebServers(stand.lab.hosts, ["haproxy"]);
    return (await makeCluster(stand, { name: "web", hosts: THREE })).id;
  },
);

describe("a farm with shares", { timeout: 600_000 }, () => sharesCases(() => scene));
describe("a farm with HAProxy", { timeout: 600_000 }, () => haproxyCases(() => scene));
