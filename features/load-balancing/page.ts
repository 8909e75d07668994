/** The page with a cluster's web farms. */
export const farmPage = {
  branch: null,
  write: (): string => "",
  read: (rest: readonly string[]): object | null => (rest.length > 0 ? null : {}),
} as const;
