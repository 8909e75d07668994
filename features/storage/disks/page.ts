/** The page with the disks of a cluster's nodes. */
export const storagePage = {
  listedAfter: "interfaces",
  keepsCommands: true,
  write: (): string => "",
  read: (rest: readonly string[]): object | null => (rest.length > 0 ? null : {}),
} as const;
