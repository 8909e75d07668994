import type { Place } from "@/components/place/place";

/** Menus of the menu bar that list the same verbs for every object. */
export type BarMenu = "file" | "view" | "drill" | "help";
export type SubmenuId = "new" | "settings" | "updates" | "definition" | "planning" | "show" | "more";
/** A menu of the bar, or the menu of an object by its kind. */
export type MenuName = BarMenu | Place["kind"] | "unfinished-cluster";
