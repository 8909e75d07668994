import type { ProviderId } from "@/features/cloud/protocol";

export const providerNames: Record<ProviderId, string> = {
  aws: "Amazon Web Services",
  azure: "Microsoft Azure",
  google: "Google Cloud",
  alibaba: "Alibaba Cloud 阿里云",
  openstack: "OpenStack",
  hetzner: "Hetzner Cloud",
};
