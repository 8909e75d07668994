import { lazyDialog } from "@/components/dialogs/lazy-dialog";
import { clusterReady } from "@/components/verbs/availability";
import type { Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

const chooseSite = lazyDialog("choose-site", () =>
  import("@/features/remote-site/ui/choose-site").then((m) => m.ChooseSite),
);

export const remoteSiteVerbs: readonly Verb[] = [
  {
    id: "new-remote-site",
    label: "remoteSite.verbs.new-remote-site",
    asks: "remote-site.link",
    on: ["cluster", "storage"],
    section: "make",
    unavailable: clusterReady,
    run: clusterDialog("new-remote-site", () =>
      import("@/features/remote-site/ui/link-sites").then((m) => m.LinkSites),
    ),
  },
  {
    id: "choose-site",
    label: "remoteSite.verbs.choose-site",
    asks: "remote-site.switch",
    on: ["resource"],
    section: "state",
    // This cluster may be the lost one, so it need not be ready.
    unavailable: ({ cluster, place }) =>
      cluster?.remoteLinks.some(({ resource }) => place?.kind === "resource" && resource === place.name)
        ? null
        : "data-agrees",
    run: ({ place }) =>
      place?.kind === "resource"
        ? { do: "dialog", dialog: chooseSite({ clusterId: place.clusterId, resource: place.name }) }
        : null,
  },
];
