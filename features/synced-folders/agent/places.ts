import { paths } from "@/agent/paths";

export const CIB_FILE = `${paths.cib}/cib.xml`;
export const RECORDS = "/var/lib/understudy/folders";

/** The files of one synchronised folder on a node. The programs in `ocf` and `ocf-lib` name them too. */
export function placesOf(id: string) {
  const records = `${RECORDS}/${id}`;
  const runtime = `/run/understudy-folder-${id}`;
  return {
    records,
    key: `${records}/key`,
    knownHosts: `${records}/known_hosts`,
    peers: `${records}/peers.json`,
    keysSerial: `${records}/keys-serial`,
    replaced: `${records}/replaced`,
    replacedByPeers: `${records}-replaced`,
    /** Exists until the resource appears in the CIB. */
    settingUp: `${records}-setting-up`,
    conflicts: `/var/lib/understudy/conflicts/${id}`,
    runtime,
    progress: `${runtime}/progress.json`,
  };
}
