import { asJson, LINK_LOCAL_METADATA, type Provider } from "@/features/cloud/providers/provider";

export const azure: Provider = {
  hardware: /^microsoft azure/i,
  otherAgents: /^(fence_azure|ocf:heartbeat:azure-)/,
  methods: ["route"],
  questions: {
    subscription: "00000000-0000-0000-0000-000000000000",
    route_table: "resource-group/route-table",
  },
  instanceExample: "resource-group/vm-name",
  key: ["tenant", "client_id", "secret"],
  hasRole: true,
  announcesMaintenance: true,
  endpoints: {
    metadata_url: LINK_LOCAL_METADATA,
    api_url: "https://management.azure.com",
    login_url: "https://login.microsoftonline.com",
  },
  policy: ({ subscription = "", route_table = "" }, instances) =>
    asJson({
      Name: "Understudy cluster node",
      Description: "Fences nodes and moves addresses",
      Actions: [
        ...["read", "instanceView/read", "powerOff/action", "start/action"].map(
          (right) => `Microsoft.Compute/virtualMachines/${right}`,
        ),
        ...["networkInterfaces/read", "routeTables/read", "routeTables/routes/write"].map(
          (right) => `Microsoft.Network/${right}`,
        ),
        "Microsoft.Authorization/permissions/read",
      ],
      AssignableScopes: [
        ...new Set(
          [...instances, route_table].map(
            (each) => `/subscriptions/${subscription}/resourceGroups/${each.split("/")[0]}`,
          ),
        ),
      ],
    }),
};
