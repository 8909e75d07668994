import { alibabaContract } from "@/features/cloud/testing/alibaba-contract";
import { azureContract } from "@/features/cloud/testing/azure-contract";
import { googleContract } from "@/features/cloud/testing/google-contract";
import { hetznerContract } from "@/features/cloud/testing/hetzner-contract";
import { openstackContract } from "@/features/cloud/testing/openstack-contract";

/** All but AWS, which needs moto on a lab host. */
export const contracts = {
  azure: azureContract,
  google: googleContract,
  alibaba: alibabaContract,
  openstack: openstackContract,
  hetzner: hetznerContract,
} as const;
