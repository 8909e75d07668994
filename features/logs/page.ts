/** What the logs are about, if not the whole cluster. The page reads this and its own filters from the address. */
interface LogsSubject {
  /** Name of a resource or group. */
  resource?: string;
  node?: string;
  /** The time to show, in ms. */
  at?: number;
}

/** The page with a cluster's logs. */
export const logPage = {
  branch: "monitoring",
  write: ({ resource, node, at }: LogsSubject): string => {
    const query = new URLSearchParams();
    for (const [name, value] of Object.entries({ resource, node, at }))
      if (value !== undefined) query.set(name, `${value}`);
    return query.size > 0 ? `?${query}` : "";
  },
  read: (rest: readonly string[]): LogsSubject | null => (rest.length > 0 ? null : {}),
} as const;
