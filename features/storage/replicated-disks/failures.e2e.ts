// Runs alone: hosts with their own kernel time out beside another lab.
import { testFailures } from "@/e2e/failure-scenes";
import { test } from "@/e2e/stand";
import { makeDiskCluster, makeReplicatedDisk, makeVolumes } from "@/lab/stand/disk-cluster";
import { groupAddress } from "@/lab/stand/web-cluster";
import { LEDGER_PORT } from "@/lab/torture/ledger/ledger-client";
import { installLedger, LEDGER_FOLDER, patientLedgerResources } from "@/lab/torture/stage";

test.use({ standName: "disk-failures", checksServices: true, labOptions: { servers: 2, kernel: "uml" } });

/** The parts of the disk. */
const unnamed = /Shop-(Cop|Files)/;

testFailures(async (stand) => {
  const { client, lab } = stand;
  for (const host of [lab.host("alpha"), lab.host("bravo")]) {
    await installLedger(host, 0);
    await makeVolumes(host, { data: 64 });
  }
  const clusterId = await makeDiskCluster(stand, "pair");
  await makeReplicatedDisk(stand, {
    clusterId,
    name: "Shop",
    device: "/dev/lab/data",
    mountPoint: LEDGER_FOLDER,
  });
  const service = { address: groupAddress(lab), port: LEDGER_PORT };
  const resources = patientLedgerResources(service.address);
  await client.operate({ type: "application.add", clusterId, group: "Shop", resources }, { seconds: 180 });
  await client.call("setServiceCheck", {
    params: { id: clusterId, name: "Shop" },
    body: { ...service, enabled: true, path: null, everySeconds: 1 },
  });
  return { clusterId, services: { Shop: service }, outdate: (standby) => standby.unplug("private") };
}, unnamed);
