/** Files of the agent, Corosync and Pacemaker on a server. Features name their own files. */
export const paths = {
  /** key.pem, certificate.pem, ca.pem, agent.json; 0700, files 0600. */
  configuration: "/etc/understudy",
  /** Event spool and results of tasks. */
  state: "/var/lib/understudy",
  /** Where Pacemaker's alert agent leaves a file per alert. */
  alerts: "/var/lib/understudy/alerts",
  events: "/var/lib/understudy/events",
  /** Exists until an installation of packages has succeeded. */
  installation: "/var/lib/understudy/installation.json",
  /** One folder per job; 0700. */
  jobs: "/var/lib/understudy/jobs",
  /** Names the other node while Pacemaker reboots it. */
  unfinishedReboot: "/var/lib/understudy/unfinished-reboot.json",
  /** Tells when processes end; comes with the agent. */
  processEnds: "/usr/lib/understudy/process-ends",
  /** The agent itself, for systemd to run without it. */
  program: "/usr/lib/understudy/agent.cjs",
  /** `node`, and in the RPM `python3`. An update installs this folder before the resource agents that need it. */
  interpreters: "/usr/lib/ocf/lib/understudy/bin",
  node: "/usr/lib/ocf/lib/understudy/bin/node",
  /** Package and way back of an update under way, and how the last one went; 0700. */
  update: "/var/lib/understudy/update",
  /** Installs it; comes with the agent. */
  updateProgram: "/usr/lib/understudy/update-agent",
  /** The digest of the agent that the console last heard from here; gone with a restart. */
  heard: "/run/understudy/agent-heard",
  /** The paths as the network watch finds them; systemd removes the file when the watch ends. */
  networkPaths: "/run/understudy-network-watch/paths.json",
  /** Gateways that have answered this server. */
  reachedGateways: "/var/lib/understudy/reached-gateways.json",
  /** Tells how long this host lets processes wait; comes with the agent. */
  schedulingPauses: "/usr/lib/understudy/scheduling-pauses",
  /** Raises the priority of the witness's client; comes with the agent. */
  witnessPriority: "/usr/lib/understudy/witness-priority",
  /** Reads Corosync's state over open connections; comes with the agent. */
  corosyncReader: "/usr/lib/understudy/corosync-reader",
  /** Reads Pacemaker's status with its libraries loaded; comes with the agent. */
  pacemakerReader: "/usr/lib/understudy/pacemaker-reader",
  /** Pacemaker's own log, at its default path. */
  pacemakerLog: "/var/log/pacemaker/pacemaker.log",
  corosyncConf: "/etc/corosync/corosync.conf",
  corosyncUnitSettings: "/etc/systemd/system/corosync.service.d/understudy.conf",
  pacemakerUnitSettings: "/etc/systemd/system/pacemaker.service.d/understudy.conf",
  qdeviceUnitSettings: "/etc/systemd/system/corosync-qdevice.service.d/understudy.conf",
  /** With watchdog fencing: SBD's options file as it was when SBD started. */
  sbdStartedWith: "/run/understudy-sbd-started",
  /** With watchdog fencing: overrides the delay of Corosync's start. */
  watchdogChoice: "/run/understudy-watchdog",
  watchdogTests: "/var/lib/understudy/watchdog-tests.json",
  startDelay: "/run/understudy-start-delay",
  authkey: "/etc/corosync/authkey",
  cib: "/var/lib/pacemaker/cib",
  policyEngine: "/var/lib/pacemaker/pengine",
  corosyncState: "/var/lib/corosync",
  /** Key and certificates with which a node connects to a witness (corosync-qdevice-net-certutil). */
  witnessOnNode: "/etc/corosync/qdevice/net/nssdb",
  /** Of a server that is a witness (corosync-qnetd-certutil). */
  /** On a witness: a folder of certificates for each server that it votes for. */
  witnessClients: "/var/lib/understudy/witness-clients",
  witnessServing: "/etc/corosync/qnetd/nssdb",
} as const;
