import type { ComponentType } from "react";
import { z } from "zod";
import { fencingAnswersSchema } from "@/components/fencing/fencing-answers";
import type { ServerState } from "@/protocol/console-state";
import type { Secrets } from "@/protocol/definition";
import { profileNames } from "@/protocol/timing-profile";

export const FENCE_DEVICE = "fence-device";
/** In place of a maker: the servers run at a provider. */
export const HOSTED = "hosted";

/** The answers of the wizard that depend on where the servers run. */
export const hostingDraftSchema = z.strictObject({
  fencing: z.strictObject({
    without: z.boolean(),
    /** The cluster's name typed to go without. */
    confirm: z.string(),
    ...fencingAnswersSchema.shape,
  }),
  /** How soon a lost node is declared lost. */
  profile: z.enum(profileNames).default("lan-safe"),
  /** "": none wanted. */
  address: z.strictObject({ network: z.string(), address: z.string() }),
});
export type HostingDraft = z.infer<typeof hostingDraftSchema>;

export const emptyHostingDraft: HostingDraft = {
  fencing: { without: false, confirm: "", maker: "", type: "", parameters: {}, plugs: {}, boards: {} },
  profile: "lan-safe",
  address: { network: "", address: "" },
};

export interface HostingChoiceProps {
  draft: HostingDraft;
  servers: ServerState[];
  onChange: (changes: Partial<HostingDraft>) => void;
}

export interface HostingPageProps extends HostingChoiceProps {
  secrets: Secrets;
  onSecrets: (secrets: Secrets) => void;
}

/** What a feature adds to the New Cluster wizard for servers at a provider. */
export interface WizardHosting {
  /** Below the list of servers. For a provider, it sets the maker to `HOSTED`. */
  Choice: ComponentType<HostingChoiceProps>;
  /** In place of the page about fencing. */
  Page: ComponentType<HostingPageProps>;
  /** Whether every required field of `Page` is filled in. */
  isAnswered(draft: HostingDraft, secrets: Secrets): boolean;
}
