/** The page with the availability of a cluster's services. */
export const availabilityPage = {
  branch: "monitoring",
  write: (): string => "",
  read: (rest: readonly string[]): object | null => (rest.length > 0 ? null : {}),
} as const;
