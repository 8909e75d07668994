import { asJson, LINK_LOCAL_METADATA, type Provider } from "@/features/cloud/providers/provider";

export const aws: Provider = {
  hardware: /^amazon ec2/i,
  otherAgents: /^(fence_aws|ocf:heartbeat:aws)/,
  methods: ["route", "secondary"],
  questions: { region: "eu-central-1", route_table: "rtb-0a1b2c3d, rtb-4e5f6a7b" },
  instanceExample: "i-0123456789abcdef0",
  key: ["client_id", "secret"],
  hasRole: true,
  announcesMaintenance: true,
  endpoints: { metadata_url: LINK_LOCAL_METADATA, api_url: "https://ec2.{region}.amazonaws.com" },
  policy({ region = "", method, route_table = "" }, instances) {
    const partition = region.startsWith("cn-")
      ? "aws-cn"
      : region.startsWith("us-gov-")
        ? "aws-us-gov"
        : "aws";
    const named = (kind: string, ids: readonly string[]) =>
      ids.map((id) => `arn:${partition}:ec2:${region}:*:${kind}/${id}`);
    const allow = (Action: string[], Resource: string[]) => ({ Effect: "Allow", Action, Resource });
    const isRoute = method === "route";
    return asJson({
      Version: "2012-10-17",
      Statement: [
        allow(
          ["ec2:DescribeInstances", isRoute ? "ec2:DescribeRouteTables" : "ec2:DescribeNetworkInterfaces"],
          ["*"],
        ),
        allow(["ec2:StopInstances", "ec2:StartInstances"], named("instance", instances)),
        isRoute
          ? allow(
              ["ec2:CreateRoute", "ec2:ReplaceRoute"],
              named("route-table", route_table.match(/[^\s,]+/g) ?? []),
            )
          : allow(["ec2:AssignPrivateIpAddresses"], named("network-interface", ["*"])),
      ],
    });
  },
};
