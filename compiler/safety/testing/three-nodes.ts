import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { serverIdOf } from "@/compiler/testing/definitions";
import { clusterPlanSchema } from "@/protocol/cluster-plan";

const names = ["alpha", "bravo", "charlie"] as const;

const network = (name: string, role: string, priority: number, net: string) => ({
  name,
  role,
  priority,
  subnet: `${net}.0/24`,
  interfaces: names.map((node, i) => ({ node, adapter: name.toLowerCase(), address: `${net}.1${i + 1}` })),
});

/** The plan of three nodes on two networks, one power switch that fences all, and the group Web with an address. */
export const threeNodes = {
  name: "Shop",
  nodes: names.map((name, i) => ({ name, nodeId: i + 1, serverId: serverIdOf(i + 1) })) as [
    { name: string; nodeId: number; serverId: string },
  ],
  networks: [network("Public", "mixed", 2, "192.0.2"), network("Private", "private", 1, "198.51.100")],
  fencing: {
    enabled: true,
    devices: [
      {
        name: "Power",
        type: "fence_ipmilan",
        parameters: {},
        secretParameters: ["password"],
        plugs: { alpha: "1", bravo: "2", charlie: "3" },
      },
    ],
  },
  groups: [
    {
      name: "Web",
      resources: [{ name: "Address", type: "ocf:heartbeat:IPaddr2", parameters: { ip: "192.0.2.50" } }],
    },
  ],
};

export const threeNodeDefinition = definitionOfPlan(clusterPlanSchema.parse(threeNodes));
