/** Columns in the list of applications. */
export const costColumns = ["expectedTime", "expectedLoss"] as const;

export const costColumnWidths = { expectedTime: 120, expectedLoss: 120 } as const;
