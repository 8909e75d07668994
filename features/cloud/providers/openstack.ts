import { asJson, LINK_LOCAL_METADATA, type Provider } from "@/features/cloud/providers/provider";

/** The policy is the access rules of an application credential. */
export const openstack: Provider = {
  hardware: /openstack/i,
  otherAgents: /^(fence_openstack|ocf:heartbeat:openstack-)/,
  methods: ["secondary"],
  questions: { region: "RegionOne", network: "00000000-0000-0000-0000-000000000000" },
  instanceExample: "00000000-0000-0000-0000-000000000000",
  key: ["client_id", "secret"],
  hasRole: false,
  announcesMaintenance: false,
  endpoints: { metadata_url: LINK_LOCAL_METADATA, login_url: "" },
  policy: (_settings, instances) =>
    asJson([
      ...instances.flatMap((id) => [
        { service: "compute", method: "GET", path: `/**/servers/${id}` },
        { service: "compute", method: "POST", path: `/**/servers/${id}/action` },
      ]),
      { service: "network", method: "GET", path: "/**/ports" },
      { service: "network", method: "PUT", path: "/**/ports/*" },
    ]),
};
