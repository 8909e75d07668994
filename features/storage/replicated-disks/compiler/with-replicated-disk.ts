import { mountResource } from "@/compiler/editing/cluster-disks";
import { applyElementEdit } from "@/compiler/editing/configuration-elements";
import { withGroup } from "@/compiler/editing/edit-groups";
import { objectsOf } from "@/features/storage/replicated-disks/model/disk-objects";
import { COPIES } from "@/features/storage/replicated-disks/protocol-new-disk";
import type { SectionName } from "@/protocol/configuration-element";
import type { Definition, GroupDefinition } from "@/protocol/definition";
import type { FileSystem } from "@/protocol/file-system";

/** A busy node can exceed the 20 s that the agent advises, and a timeout restarts everything on the disk. */
const MONITOR_TIMEOUT_SECONDS = 60;

export interface NewDisk {
  group: string;
  /** DRBD's device number. */
  minor: number;
  mountPoint: string;
  fileSystem?: FileSystem;
  owner?: string | null;
  failoverLimit?: GroupDefinition["failoverLimit"];
}

/** The group that mounts the disk. */
export const groupOf = ({
  group,
  minor,
  mountPoint,
  fileSystem = "ext4",
  owner,
  failoverLimit,
}: NewDisk): GroupDefinition => ({
  name: group,
  description: "",
  preferredOwners: owner ? [owner] : [],
  online: true,
  failoverLimit,
  resources: [mountResource(group, { device: `/dev/drbd${minor}`, mountPoint, fileSystem })],
});

/** With DRBD on both nodes, and the group on the node whose copy is in use. */
export function withReplicatedDisk(definition: Definition, disk: NewDisk): Definition {
  const { group } = disk;
  const { copies, copy } = objectsOf(group);
  const values = (id: string, pairs: Record<string, string | number>) =>
    Object.entries(pairs)
      .map(([name, value]) => `<nvpair id="${id}.${name}" name="${name}" value="${value}"/>`)
      .join("");
  const operation = (name: string, seconds: number, timeout: number, role = "") =>
    `<op id="${copy}.${name}${role && `.${role}`}" name="${name}" interval="${seconds}s" timeout="${timeout}s"${role && ` role="${role}"`}/>`;
  const elements: [SectionName, string][] = [
    [
      "resources",
      `<clone id="${copies}">
        <meta_attributes id="${copies}.meta">${values(`${copies}.meta`, {
          promotable: "true",
          "promoted-max": 1,
          "promoted-node-max": 1,
          "clone-max": COPIES,
          "clone-node-max": 1,
          notify: "true",
        })}</meta_attributes>
        <primitive id="${copy}" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="${copy}.attributes">${values(`${copy}.attributes`, { drbd_resource: group })}</instance_attributes>
          <operations>
            ${operation("monitor", 10, MONITOR_TIMEOUT_SECONDS, "Promoted")}
            ${operation("monitor", 11, MONITOR_TIMEOUT_SECONDS, "Unpromoted")}
            ${operation("start", 0, 240)}${operation("promote", 0, 90)}${operation("demote", 0, 90)}
            ${operation("notify", 0, 90)}${operation("stop", 0, 100)}
          </operations>
        </primitive>
      </clone>`,
    ],
    [
      "constraints",
      `<rsc_colocation id="${group}.with-${copies}" rsc="${group}" with-rsc="${copies}" with-rsc-role="Promoted" score="INFINITY"/>`,
    ],
    [
      "constraints",
      `<rsc_order id="${group}.after-${copies}" first="${copies}" first-action="promote" then="${group}" then-action="start"/>`,
    ],
  ];
  return elements.reduce(
    (before, [section, xml]) => applyElementEdit(before, { type: "set-element", section, id: null, xml }),
    withGroup(definition, groupOf(disk)),
  );
}
