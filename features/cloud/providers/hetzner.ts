import { LINK_LOCAL_METADATA, type Provider } from "@/features/cloud/providers/provider";

/** Hetzner has no policies: a token reads or writes a whole project. */
export const hetzner: Provider = {
  hardware: /^hetzner vserver/i,
  methods: ["secondary"],
  questions: { network: "4711" },
  instanceExample: "12345678",
  key: ["secret"],
  hasRole: false,
  announcesMaintenance: false,
  endpoints: { metadata_url: LINK_LOCAL_METADATA, api_url: "https://api.hetzner.cloud" },
  policy: () => "Read & Write",
};
