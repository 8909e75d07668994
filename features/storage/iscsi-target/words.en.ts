/** English texts about iSCSI targets. */
export const iscsiTarget = {
  verbs: {
    "new-iscsi-target": "New iSCSI Target…",
  },
  title: "iSCSI target {target}",
  portal: "Portal: {address}, port 3260",
  chap: "CHAP user: {user}",
  noChap: "No CHAP",
  sessionsUnknown: "No node reports the sessions of this target.",
  loggedIn: "{initiator}: logged in to {node} from {from}",
  loggedOut: "{initiator}: not logged in",
  create: {
    title: "New iSCSI target",
    action: "Create Target",
    text: "The cluster serves a disk (LUN) to other servers. During a failover their reads and writes pause, and then continue.",
    disk: "Cluster disk that holds the LUN",
    noDisk: "Create a cluster disk first.",
    size: "Size of the LUN (MiB)",
    range: "Enter a whole number from {min} to {max}.",
    target: "Target name",
    address: "Free IP address for the target",
  },
  access: {
    title: "Access to {resource}",
    action: "Change Access",
    text: "The target restarts. Initiators that are no longer listed, or that do not have the new secret, lose the disk.",
    initiators: "Allowed initiators",
    initiatorsHint:
      "Separate the names by spaces. Two servers must not mount an ordinary file system at once.",
    notNames: "Enter up to {max} names such as iqn.2026-01.com.acme:web1.",
    user: "CHAP user",
    password: "CHAP secret",
    userHint: "Without CHAP, any server that claims an allowed name can log in.",
    keepHint: "Leave user and secret empty to keep them.",
    passwordHint: "Windows accepts 12 to 16 characters.",
    notWord: "Use ASCII letters, digits and punctuation, without spaces.",
  },
};

export const targetPhrases = {
  "revised.target-created": "created iSCSI target {target}",
  "revised.target-access": "changed access to {resource}",
  "step.check-target": "Check that {node} can be an iSCSI target",
  "step.make-lun": "Allocate the LUN",
  "target.no-module":
    "The kernel of this server ({kernel}) has no iSCSI target (LIO). Nothing was changed. Install the distribution's standard kernel.",
  "target.port-taken":
    "Another iSCSI target uses port 3260 on this server. Nothing was changed. Stop it, or bind it to its own address.",
  "target.lun-exists":
    "{file} already holds a LUN of {size} MiB. Nothing was changed. Enter this size to serve it again, or choose another target name.",
  "target.no-room": "The disk has only {free} MiB free. Nothing was changed.",
  "target.name-used": "This cluster already has the target {target}. Nothing was changed.",
  "target.in-use":
    "Initiators are logged in to {resource}: {initiators}. Changing the LUN under them would corrupt their file systems. Unmount it there and log out first.",
  "target.sessions-unknown":
    "It is unknown whether initiators use {resource}. Changing the LUN under them would corrupt their file systems. Unmount it there, log out, and take {resource} offline first.",
  "target.unknown": "{resource} is not an iSCSI target that the console created. Nothing was changed.",
};

export const targetOperationTypes = {
  "iscsi-target/create": "Create iSCSI target",
  "iscsi-target/set-access": "Change access to iSCSI target",
};

export const targetWords = {
  screens: { iscsiTarget },
  phrases: targetPhrases,
  operations: targetOperationTypes,
} as const;
