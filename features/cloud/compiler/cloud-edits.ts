import { fenceDevicesOf, groupsOf } from "@/compiler/editing/cluster-objects";
import type { EditCheck } from "@/compiler/editing/feature-decisions";
import { CLOUD_ADDRESS_TYPE, CLOUD_FENCE_TYPE, cloudDeviceOf } from "@/features/cloud/protocol";

/** Cloud addresses read their settings from the fence device, so there must be exactly one. */
export const checkCloudEdits: EditCheck = (definition, edit, report) => {
  const device = cloudDeviceOf(fenceDevicesOf(definition));
  if (!device || (edit.type !== "set-fence-device" && edit.type !== "remove-fence-device")) return;
  const isCloud = edit.type === "set-fence-device" && edit.fenceType === CLOUD_FENCE_TYPE;
  const isUsed = groupsOf(definition).some(({ resources }) =>
    resources.some(({ type }) => type === CLOUD_ADDRESS_TYPE),
  );
  if (edit.device !== device.name && isCloud) report("fenceType", "cloud.second-device");
  if (edit.device === device.name && !isCloud && isUsed) report("device", "cloud.device-in-use");
};
