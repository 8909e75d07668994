import { CLOUD_SINCE, type cloudApi } from "@/features/cloud/protocol";
import { problemError } from "@/protocol/phrase";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";

export const cloudHandlers = ({ hub, servers }: FeatureParts): Pick<Handlers, keyof typeof cloudApi> => ({
  async identifyInstance({ params: { id }, body: { provider, metadataUrl } }) {
    const node = servers.require(id).hostname;
    if ((hub.greetingOf(id)?.protocol ?? CLOUD_SINCE) < CLOUD_SINCE)
      throw problemError({ code: "cloud.agent-too-old", params: { node } });
    return hub.runTask(
      id,
      "cloud.identify",
      { settings: { provider, metadata_url: metadataUrl } },
      { deadlineSeconds: 25 },
    );
  },
});
