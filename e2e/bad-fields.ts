import { expect, type Locator } from "@playwright/test";

/** A value, and the words of its refusal. */
export type BadValue = readonly [value: string, said: RegExp];

/** Rings a bell: no name, number, address, time or text may hold it. */
export const BELL = "a\u0007b";
export const control: BadValue = [BELL, /control characters/];
export const tooLong: BadValue = ["x".repeat(4097), /too long/];
export const required: BadValue = ["", /required/];
export const badNames = ["../x", "网站", "a".repeat(64)].map((name): BadValue => [name, /letter first/]);

/** The error is the field's own: marked invalid, described by the words. */
export async function refusedAt(field: Locator, said: RegExp): Promise<void> {
  await expect(field).toHaveAttribute("aria-invalid", "true", { timeout: 20_000 });
  await expect(field).toHaveAccessibleDescription(said);
}

/** Each value is refused at the field and disables the dialog's button. The field then gets its value back. */
export async function refuses(field: Locator, button: string, ...bad: BadValue[]): Promise<void> {
  const good = await field.inputValue();
  for (const [value, said] of bad) {
    await field.fill(value);
    await refusedAt(field, said);
    const dialog = field.page().getByRole("dialog");
    await expect(dialog.getByRole("button", { name: button, exact: true })).toBeDisabled();
  }
  await field.fill(good);
  await expect(field).not.toHaveAttribute("aria-invalid", "true", { timeout: 20_000 });
}
