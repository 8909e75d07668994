/** What features add to the New Cluster wizard for servers at a provider. Separate from ui.ts: it loads with the wizard. */

/** Whether every required field of `HostingPage` is filled in. */
export { cloudIsAnswered as hostingIsAnswered } from "@/features/cloud/ui/cloud-draft";
/** In place of the page about fencing. */
export { CloudPage as HostingPage } from "@/features/cloud/ui/cloud-page";
/** Below the list of servers. */
export { ProviderChoice as HostingChoice } from "@/features/cloud/ui/provider-choice";
