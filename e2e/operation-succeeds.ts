import { expect, type Locator } from "@playwright/test";

const ended = ["succeeded", "failed", "unknown"].map((state) => `[data-operation=${state}]`).join(", ");

/** Waits for the end of the operation that a dialog shows. If it did not succeed, the error contains the dialog's text. */
export async function operationSucceeds(dialog: Locator, timeout = 60_000): Promise<void> {
  // After a timeout, the expectation below reports the actual state.
  await dialog
    .locator(ended)
    .waitFor({ timeout })
    .catch(() => {});
  const words = (await dialog.allInnerTexts()).join("\n");
  await expect(dialog.locator("[data-operation]"), words).toHaveAttribute("data-operation", "succeeded");
}

export async function closeWhenDone(dialog: Locator, timeout?: number): Promise<void> {
  await operationSucceeds(dialog, timeout);
  await dialog.getByRole("button", { name: "Close" }).last().click();
}

/** Presses a dialog's button, waits until its operation has succeeded, and closes the dialog. */
export async function commit(dialog: Locator, button: string, timeout?: number): Promise<void> {
  await dialog.getByRole("button", { name: button, exact: true }).click();
  await closeWhenDone(dialog, timeout);
}
