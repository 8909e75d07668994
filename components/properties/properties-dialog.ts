import type { Place } from "@/components/place/place";
import type { DialogRequest } from "@/components/verbs/dialog-request";
import { lazyDialog } from "@/components/verbs/lazy-dialog";

const ofCluster = lazyDialog("properties", () =>
  import("@/components/properties/cluster-properties").then((m) => m.ClusterProperties),
);
const ofNode = lazyDialog("properties", () =>
  import("@/components/properties/node-properties").then((m) => m.NodeProperties),
);
const ofGroup = lazyDialog("properties", () =>
  import("@/components/properties/group-properties").then((m) => m.GroupProperties),
);
const ofResource = lazyDialog("properties", () =>
  import("@/components/properties/resource-properties").then((m) => m.ResourceProperties),
);
const ofNetwork = lazyDialog("properties", () =>
  import("@/components/networks/network-properties").then((m) => m.NetworkProperties),
);
const ofFenceDevice = lazyDialog("properties", () =>
  import("@/components/fencing/fence-device-properties").then((m) => m.FenceDeviceProperties),
);
const ofOthers = lazyDialog("properties", () =>
  import("@/components/properties/properties").then((m) => m.Properties),
);

export function propertiesDialog(place: Place): DialogRequest {
  switch (place.kind) {
    case "cluster":
      return ofCluster({ place });
    case "node":
      return ofNode({ place });
    case "group":
      return ofGroup({ place });
    case "resource":
      return ofResource({ place });
    case "network":
      return ofNetwork({ place });
    case "fence-device":
      return ofFenceDevice({ place });
    default:
      return ofOthers({ object: place });
  }
}
