import { clusterNameIn } from "@/compiler/corosync-conf/engine-name";

/** `cluster_name` in the totem section of a corosync.conf; null where it has none. */
export const corosyncClusterName = (conf: string): string | null => clusterNameIn(conf) || null;
