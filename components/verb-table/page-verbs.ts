import { LayoutDashboard } from "lucide-react";
import { helpPages } from "@/components/place/place";
import { always } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { inCluster, type Verb } from "@/components/verbs/verb";

const approvals = lazyDialog("approvals", () =>
  import("@/components/approval/approvals").then((m) => m.Approvals),
);
const why = lazyDialog("why", () => import("@/components/why/why-dialog").then((m) => m.WhyDialog));

export const pageVerbs: readonly Verb[] = [
  {
    id: "dashboard",
    icon: LayoutDashboard,
    asks: null,
    on: "any",
    section: "look",
    unavailable: always,
    run: () => ({ do: "go", place: { kind: "dashboard" } }),
  },
  {
    id: "operations",
    asks: null,
    on: "any",
    section: "look",
    unavailable: always,
    run: ({ cluster }) => ({
      do: "go",
      place: cluster ? { kind: "operations-of", clusterId: cluster.id } : { kind: "operations" },
    }),
  },
  {
    id: "approvals",
    asks: null,
    on: "any",
    section: "look",
    unavailable: always,
    run: () => ({ do: "dialog", dialog: approvals() }),
  },
  {
    id: "past-clusters",
    asks: null,
    on: "any",
    section: "look",
    unavailable: always,
    run: () => ({ do: "go", place: { kind: "past-clusters" } }),
  },
  {
    id: "audit",
    asks: "listAudit",
    on: "any",
    section: "look",
    unavailable: always,
    run: () => ({ do: "go", place: { kind: "audit" } }),
  },
  {
    id: "people",
    asks: "listPeople",
    on: "any",
    section: "look",
    unavailable: always,
    run: () => ({ do: "go", place: { kind: "people" } }),
  },
  ...helpPages.map(
    (kind): Verb => ({
      id: kind,
      asks: null,
      on: "any",
      section: "help",
      ...(kind === "manual" && { shortcut: "F1" }),
      unavailable: always,
      run: ({ place }) => ({
        do: "go",
        place: { kind, ...(kind === "manual" && place && { query: { topic: place.kind } }) },
      }),
    }),
  ),
  {
    id: "events",
    asks: null,
    on: inCluster,
    section: "look",
    unavailable: always,
    run: ({ cluster }) => cluster && { do: "go", place: { kind: "events", clusterId: cluster.id } },
  },
  {
    id: "why",
    asks: null,
    on: ["group", "resource"],
    section: "look",
    unavailable: always,
    run: ({ place }) =>
      place?.kind === "group" || place?.kind === "resource"
        ? { do: "dialog", dialog: why({ clusterId: place.clusterId, name: place.name }) }
        : null,
  },
];
