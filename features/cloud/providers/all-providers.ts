import { type ProviderId, providerIdSchema } from "@/features/cloud/protocol";
import { alibaba } from "@/features/cloud/providers/alibaba";
import { aws } from "@/features/cloud/providers/aws";
import { azure } from "@/features/cloud/providers/azure";
import { google } from "@/features/cloud/providers/google";
import { hetzner } from "@/features/cloud/providers/hetzner";
import { openstack } from "@/features/cloud/providers/openstack";
import type { Provider } from "@/features/cloud/providers/provider";
import type { HostReport } from "@/protocol/host-report";

export const providers: Record<ProviderId, Provider> = { aws, azure, google, alibaba, openstack, hetzner };

/** The provider that the firmware of all servers names. */
export const guessProvider = (
  servers: readonly (HostReport["hardware"] | undefined)[],
): ProviderId | undefined =>
  providerIdSchema.options.find(
    (id) =>
      servers.length > 0 &&
      servers.every((each) => each && providers[id].hardware.test(`${each.vendor} ${each.product}`)),
  );
