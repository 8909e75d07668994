import type { Locator, Page } from "@playwright/test";

/** One way to open a dialog, and what is to be known of it to try it. */
export interface TriedDialog {
  /** The dialog's `kind` in its verb. */
  kind: string;
  /** Where it is opened, beneath the cluster's own address (or from the console's, beginning with "/"). */
  at: string;
  /** The verb's words, as they are typed into the palette. */
  verb: string;
  /** What the button that commits says; null: nothing is committed here. */
  commit: string | null;
  /** Makes a draft of it that would do, so that one bad field is what holds it back. */
  fill?: (dialog: Locator, page: Page) => Promise<void>;
  /** How many fields a person types into at least, on all its tabs; releases of the engine differ in some. */
  fields: number;
}

/** Types the name that a dialog asks for as confirmation. */
export const typed = (name: string) => async (dialog: Locator) =>
  dialog.getByLabel(new RegExp(`^Type ${name}`)).fill(name);
