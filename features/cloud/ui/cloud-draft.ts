import {
  emptyHostingDraft,
  FENCE_DEVICE,
  HOSTED,
  type HostingDraft,
} from "@/components/wizard/wizard-hosting";
import { CLOUD_FENCE_TYPE, type ProviderId, providerIdSchema } from "@/features/cloud/protocol";
import { providers } from "@/features/cloud/providers/all-providers";
import type { Settings } from "@/features/cloud/providers/provider";
import { wrongSettings } from "@/features/cloud/providers/wrong-settings";
import type { Secrets } from "@/protocol/definition";

export const providerOf = ({ fencing }: HostingDraft): ProviderId | undefined =>
  fencing.maker === HOSTED ? providerIdSchema.safeParse(fencing.parameters.provider).data : undefined;

/** Starts fencing, timing and the cluster's address over. */
export function answersFor(id: ProviderId | undefined): HostingDraft {
  if (!id) return emptyHostingDraft;
  const { endpoints, methods } = providers[id];
  const parameters = {
    provider: id,
    method: methods[0],
    ...endpoints,
    pcmk_reboot_timeout: "600",
    pcmk_off_timeout: "600",
  };
  return {
    ...emptyHostingDraft,
    profile: "cloud",
    fencing: { ...emptyHostingDraft.fencing, maker: HOSTED, type: CLOUD_FENCE_TYPE, parameters },
  };
}

/** A new region brings its own proposals for service addresses, unless the user has entered others. */
export function withSettings(id: ProviderId, before: Settings, changes: Settings): Settings {
  const after = { ...before, ...changes };
  const proposed = ({ region = "" }: Settings): Settings => providers[id].endpointsIn?.(region) ?? {};
  const followed = Object.entries(proposed(after)).filter(([name]) => after[name] === proposed(before)[name]);
  return { ...after, ...Object.fromEntries(followed) };
}

export const settingsOf = ({ fencing }: HostingDraft, secrets: Secrets): Settings => ({
  ...fencing.parameters,
  ...secrets[FENCE_DEVICE],
});

export const cloudIsAnswered = (draft: HostingDraft, secrets: Secrets): boolean =>
  wrongSettings(settingsOf(draft, secrets)).length === 0 &&
  Object.values(draft.fencing.plugs).every((plug) => plug !== "");
