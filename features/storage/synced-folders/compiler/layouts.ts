// The folders of all families.

/** Each node needs its own version of these. */
export const OF_THE_NODE = [
  "/bin",
  "/boot",
  "/dev",
  "/lib",
  "/lib64",
  "/proc",
  "/run",
  "/sbin",
  "/sys",
  "/usr/bin",
  "/usr/lib",
  "/usr/lib64",
  "/usr/sbin",
  "/root/.ssh",
  "/etc/corosync",
  "/etc/lvm",
  "/etc/iscsi",
  "/etc/netplan",
  "/etc/network",
  "/etc/NetworkManager/system-connections",
  "/etc/pacemaker",
  "/etc/ssh",
  "/etc/sysconfig",
  "/etc/systemd",
  "/etc/understudy",
  "/var/lib/corosync",
  "/var/lib/dpkg",
  "/var/lib/pacemaker",
  "/var/lib/rpm",
  "/var/lib/systemd",
  "/var/lib/understudy",
  "/var/log/journal",
];
export const OF_DATABASES = [
  "/var/lib/postgresql",
  "/var/lib/pgsql",
  "/var/lib/mysql",
  "/var/lib/mongodb",
  "/var/lib/redis",
  "/var/lib/valkey",
];

/** Earlier releases accepted these, so a folder there keeps running. */
export const ONCE_ACCEPTED = [
  "/usr/lib64",
  "/etc/netplan",
  "/etc/NetworkManager/system-connections",
  "/etc/sysconfig",
  "/var/lib/rpm",
  "/var/lib/pgsql",
];
