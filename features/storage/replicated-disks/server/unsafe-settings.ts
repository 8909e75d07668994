import { dataName } from "@/compiler/applications/data-name";
import { lacksSecret, settingsDiffer } from "@/features/storage/replicated-disks/model/upkeep-offers";
import { isKernelName } from "@/protocol/disk-names";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** Faults in DRBD's files that do no harm yet. */
export const unsafeSettings: FindTrouble = ({ cluster, definition, changing }) =>
  cluster.replicatedDisks.flatMap((disk) => {
    const { name: resource, drbd, copies } = disk;
    const devices = copies.flatMap(({ node, setup }) =>
      setup && isKernelName(setup.device)
        ? [phrase("attention.disk-kernel-name", { node, device: setup.device, drbd })]
        : [],
    );
    const settings = [
      ...(lacksSecret(disk) ? [phrase("attention.disk-no-secret")] : []),
      // A change reaches the nodes one after the other.
      ...(settingsDiffer(disk) && !changing ? [phrase("attention.disk-settings-differ")] : []),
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
