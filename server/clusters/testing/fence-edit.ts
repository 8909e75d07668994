import { applyEdit } from "@/compiler/editing/apply-edit";
import type { Edit } from "@/protocol/edit";
import { sampleDefinition } from "@/server/clusters/sample-reports";

type FenceEdit = Extract<Edit, { type: "set-fence-device" }>;

/** Sets the sample's fence device, unless `change` names another. */
export const fenceEdit = (change: Partial<FenceEdit>): FenceEdit => ({
  type: "set-fence-device",
  device: "Power",
  name: "Power",
  fenceType: "fence_ipmilan",
  parameters: {},
  secretParameters: [],
  plugs: { alpha: "1", beta: "2" },
  delay: null,
  ...change,
});

export const withFenceDevice = (change: Partial<FenceEdit>) => applyEdit(sampleDefinition, fenceEdit(change));
