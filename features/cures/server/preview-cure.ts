import { CURES_SINCE, PREVIEW_SECONDS } from "@/features/cures/protocol";
import { problemError } from "@/protocol/phrase";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";

export const cureHandlers = ({ servers, hub }: FeatureParts): Pick<Handlers, "previewCure"> => ({
  async previewCure({ params: { id }, body }) {
    const node = servers.require(id).hostname;
    if ((hub.greetingOf(id)?.protocol ?? CURES_SINCE) < CURES_SINCE)
      throw problemError({ code: "cures.agent-too-old", params: { node } });
    return hub.runTask(id, "cure.preview", body, { deadlineSeconds: PREVIEW_SECONDS });
  },
});
