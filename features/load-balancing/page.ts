/** The page with a cluster's web farms. */
export const farmPage = {
  listedAfter: "interfaces",
  keepsCommands: true,
  write: (): string => "",
  read: (rest: readonly string[]): object | null => (rest.length > 0 ? null : {}),
} as const;
