import { clusterReady } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import type { Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";
import type { Target } from "@/components/verbs/verb-target";

const chooseSite = lazyDialog("choose-site", () =>
  import("@/features/storage/remote-site/ui/choose-site").then((m) => m.ChooseSite),
);

/** The first disk whose warning asks for a choice. One cluster's links alone cannot tell. */
function undecidedLink({ cluster }: Target): { clusterId: string; resource: string } | null {
  const warning = cluster?.attention.find(({ remedies }) =>
    remedies.some((each) => each.do === "choose-site"),
  );
  return cluster && warning?.about.name ? { clusterId: cluster.id, resource: warning.about.name } : null;
}

export const remoteSiteVerbs: readonly Verb[] = [
  {
    id: "new-remote-site",
    label: "remoteSite.verbs.new-remote-site",
    asks: "remote-site.link",
    on: ["cluster", "storage"],
    section: "make",
    unavailable: clusterReady,
    run: clusterDialog("new-remote-site", () =>
      import("@/features/storage/remote-site/ui/link-sites").then((m) => m.LinkSites),
    ),
  },
  {
    id: "choose-site",
    label: "remoteSite.verbs.choose-site",
    asks: "remote-site.switch",
    on: ["cluster", "storage"],
    section: "state",
    concerns: ({ cluster }) => Boolean(cluster?.remoteLinks.length),
    // This cluster may be the lost one, so it need not be ready.
    unavailable: (target) => (undecidedLink(target) ? null : "data-agrees"),
    run: (target) => {
      const link = undecidedLink(target);
      return link ? { do: "dialog", dialog: chooseSite(link) } : null;
    },
  },
];
