/** A data directory has both files. One alone may be an upload, which must not exclude its neighbours. */
const DATA_DIRECTORIES = [
  ["PG_VERSION", "global"],
  ["ibdata1", "mysql"],
  ["aria_log_control", "mysql"],
  ["WiredTiger", "WiredTiger.wt"],
] as const;

/** The excludes for database files that were found among `paths`. A server's data directory is left out whole. */
export function databaseExcludes(databases: string[], paths: ReadonlySet<string>): string[] {
  const directories = databases.flatMap((path) => {
    const parent = path.slice(0, path.lastIndexOf("/") + 1);
    return DATA_DIRECTORIES.some(([mark, other]) => path === parent + mark && paths.has(parent + other))
      ? [parent]
      : [];
  });
  const files = databases.filter((path) => !directories.some((each) => path.startsWith(each)));
  return [
    ...new Set(directories.map((each) => `/${each || "*"}`)),
    ...files.flatMap((path) => ["", "-wal", "-shm", "-journal"].map((end) => `/${path}${end}`)),
  ];
}
