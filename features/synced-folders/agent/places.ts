export const RECORDS = "/var/lib/understudy/folders";

/** The files of one synchronised folder on a node. `ocf/synced-folder` knows `records`, `conflicts` and `runtime` too. */
export function placesOf(id: string) {
  const records = `${RECORDS}/${id}`;
  const runtime = `/run/understudy-folder-${id}`;
  return {
    records,
    key: `${records}/key`,
    knownHosts: `${records}/known_hosts`,
    peers: `${records}/peers.json`,
    replaced: `${records}/replaced`,
    conflicts: `/var/lib/understudy/conflicts/${id}`,
    runtime,
    progress: `${runtime}/progress.json`,
  };
}

/** For `catch`: a missing file gives `fallback`, any other failure stays one. */
export const ifMissing =
  <T>(fallback: T) =>
  (error: NodeJS.ErrnoException): T => {
    if (error.code === "ENOENT" || error.code === "ENOTDIR") return fallback;
    throw error;
  };
