import { dataName } from "@/compiler/applications/data-name";
import { drbdResources } from "@/features/storage/replicated-disks/model/drbd-resources";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** Copies whose file is no longer fully allocated, or is gone. */
export const diskFileAtRisk: FindTrouble = ({ definition, hosts }) =>
  drbdResources(definition).flatMap(({ name: resource, drbd }) => {
    const faults = Object.entries(hosts).flatMap(([node, host]) => {
      const file = host?.diskSpaces?.find((space) => space.drbd === drbd)?.file;
      return file && file.state !== "allocated" ? [{ node, file: file.path, state: file.state }] : [];
    });
    if (faults.length === 0) return [];
    return [
      {
        kind: "disk-file",
        level: faults.every(({ state }) => state === "holes") ? "notice" : "at-risk",
        about: { kind: "resource", name: resource },
        phrase: phrase("attention.disk-file", { disk: dataName(definition, resource) }),
        causes: faults.map(({ state, ...params }) => phrase(`attention.disk-file-${state}`, params)),
        since: null,
        remedies: [],
      },
    ];
  });
