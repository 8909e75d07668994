import { dataName } from "@/compiler/applications/data-name";
import { drbdResources } from "@/features/storage/replicated-disks/model/drbd-resources";
import { needsEncryption } from "@/features/storage/replicated-disks/protocol";
import type { CopySetup } from "@/features/storage/replicated-disks/protocol-upkeep";
import { isKernelName } from "@/protocol/disk-names";
import { phrase } from "@/protocol/phrase";
import { isInSubnet } from "@/protocol/subnet";
import type { FindTrouble } from "@/server/attention/situation";

/** Faults in DRBD's files that do no harm yet. They count also while DRBD does not run. */
export const unsafeSettings: FindTrouble = ({ definition, hosts, changing }) =>
  drbdResources(definition).flatMap(({ name: resource, drbd }) => {
    const setups = Object.entries(hosts).flatMap(([node, host]) => {
      const reports = [...(host?.drbd ?? []), ...(host?.drbdCopies ?? [])];
      const setup = reports.find((each) => each.resource === drbd && each.setup)?.setup;
      return setup ? [{ node, ...setup }] : [];
    });
    const devices = setups
      .filter(({ device }) => isKernelName(device))
      .map(({ node, device }) => phrase("attention.disk-kernel-name", { node, device, drbd }));
    // An operation changes the nodes one after the other.
    const differ = !changing && new Set(setups.map((each) => JSON.stringify(each.settings))).size > 1;
    const isExposed = ({ address, isEncrypted }: CopySetup) =>
      !isEncrypted &&
      definition.networks.some(
        (network) => needsEncryption(network) && address && isInSubnet(address, network.subnet),
      );
    const settings = [
      ...(setups.some(({ secretId }) => secretId === null) ? [phrase("attention.disk-no-secret")] : []),
      ...(setups.some(isExposed) ? [phrase("attention.disk-not-encrypted")] : []),
      ...(differ ? [phrase("attention.disk-settings-differ")] : []),
    ];
    if (devices.length + settings.length === 0) return [];
    return [
      {
        kind: "disk-settings",
        level: devices.length > 0 ? "at-risk" : "notice",
        about: { kind: "resource", name: resource },
        phrase: phrase("attention.disk-settings", { disk: dataName(definition, resource) }),
        causes: [...devices, ...settings],
        since: null,
        remedies: settings.length > 0 ? [{ do: "replication-settings", resource }] : [],
      },
    ];
  });
