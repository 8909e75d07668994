import type { LucideIcon } from "lucide-react";
import type { RequestDraft } from "@/components/console/request-operation";
import type { verbs as texts } from "@/components/i18n/en/verbs";
import { clusterBranches, clusterPageKinds, type Place } from "@/components/place/place";
import type { DialogRequest } from "@/components/verbs/dialog-request";
import type { MenuName, SubmenuId } from "@/components/verbs/menu-names";
import { type Asked, roleReason } from "@/components/verbs/role-reason";
import { groupOf, resourceOf, type Target } from "@/components/verbs/verb-target";
import type { Why } from "@/components/verbs/why";
import type { featureWords } from "@/features/words.en";

type FeatureWords = typeof featureWords;
/** A feature names its verbs in its own texts, under `verbs`, by their ids. */
type FeatureVerbName = {
  [Feature in keyof FeatureWords]: FeatureWords[Feature] extends { verbs: infer Labels }
    ? { [Id in keyof Labels & string]: { id: Id; label: `${Feature}.verbs.${Id}` } }[keyof Labels & string]
    : never;
}[keyof FeatureWords];

/** The id, and the key of the label where that is not `verbs.label.<id>`. */
type VerbName = { id: keyof typeof texts.label; label?: undefined } | FeatureVerbName;
export type VerbId = VerbName["id"];

/** What a verb does when run; carried out by use-run-verb.ts. */
export type VerbAction =
  | { do: "go"; place: Place }
  | { do: "request"; draft: RequestDraft }
  | { do: "dialog"; dialog: DialogRequest }
  /** Runs another verb on `place`. For dialogs, which cannot import the verbs that open them. */
  | { do: "verb"; id: VerbId; place: Place | null; answers?: Target["answers"] }
  | { do: "resync" }
  | { do: "palette" };

/** A place in a menu: before another line, or at the end of a submenu. */
export type MenuSpot = { before: VerbId | SubmenuId } | { endOf: SubmenuId };

/** A verb: menu, toolbar, context menus, palette and shortcuts all offer it from here. */
export type Verb = VerbName & {
  /** For the toolbar and the phone bar. */
  icon?: LucideIcon;
  /** The operation or endpoint that it leads to, which requires a role; null: it only shows something. */
  asks: Asked | null;
  /** Kinds of places it acts on; "any": it needs none. */
  on: "any" | readonly Place["kind"][];
  /** Why it cannot act now; null: it can. Asked only for a place of a kind in `on`. */
  unavailable: (target: Target) => Why | null;
  /** Whether the object's menu has it at all: a database's commands concern only databases. Missing: it does. */
  concerns?: (target: Target) => boolean;
  run: (target: Target) => VerbAction | null;
  shortcut?: string;
  /** It can be asked for several objects at once: one operation for each. */
  many?: true;
  /** Its targets by name, which menus offer in a submenu; without any the verb is an ordinary line. */
  choices?: (target: Target) => readonly { name: string; action: VerbAction }[];
  /** Decides its menu, and its submenu unless `menus` or menu-shape.ts names a place. */
  section: "make" | "state" | "look" | "drill" | "end" | "help";
  /** Its place in menus, for features. The platform's verbs have theirs in menu-shape.ts. */
  menus?: Partial<Record<MenuName, MenuSpot>>;
};

/** Every place in a cluster, for verbs that act on the cluster itself. */
export const inCluster = [
  "cluster",
  "groups",
  "resources",
  "networks",
  "interfaces",
  "resource-types",
  "nodes",
  "events",
  "history",
  ...clusterBranches,
  ...clusterPageKinds,
  "operations-of",
  "group",
  "resource",
  "network",
  "interface",
  "node",
  "resource-type",
  "fence-devices",
  "fence-device",
] as const;

export function applies(verb: Verb, place: Place | null): boolean {
  return verb.on === "any" || (place !== null && (verb.on as readonly string[]).includes(place.kind));
}

/** Why the verb cannot act on the target now, also when it is of a kind it does not act on. */
export function whyNot(verb: Verb, target: Target): Why | null {
  if (!applies(verb, target.place)) return "not-here";
  const role = verb.asks && roleReason(target.you, verb.asks, target.cluster?.id ?? null);
  return role ?? (needsSavedObject(verb, target) ? "read-only" : verb.unavailable(target));
}

/** Objects that only Pacemaker reports can be explained, and the verbs of their cluster work as always. */
const needsSavedObject = (verb: Verb, target: Target): boolean =>
  (groupOf(target) ?? resourceOf(target))?.readOnly === true &&
  verb.id !== "why" &&
  verb.on !== "any" &&
  !verb.on.includes("nodes");

/** The operation that an action requests, at once or after a confirmation; null: none, or one that a dialog decides. */
export function draftOf(action: VerbAction | null): RequestDraft | null {
  if (action?.do === "request") return action.draft;
  return action?.do === "dialog" && "draft" in action.dialog ? action.dialog.draft : null;
}
