export const consolePair = {
  verbs: { "move-console": "Move Console Here…" },
  title: "Move the console to {name}",
  action: "Move Console",
  about: "On a cluster, the console fails over like any other service, with all its data.",
  first: {
    install: "Install the console's package on every node.",
    disk: "Provide a shared disk, or create a replicated disk that is mounted at {directory}.",
    application: "Configure the application “Understudy console”, then open this dialog again.",
  },
  effect: {
    data: "This console's data replaces that of the console in the group {group}. Nothing can be changed while it is copied. Services keep running.",
    address: "All servers connect to {address} afterwards, and this console stops.",
    settings:
      "Settings such as the identity provider and your TLS certificate are not copied. Set them up on every node first.",
    trust: "Anyone with root on one of these nodes can then control all servers of this console.",
  },
  gains: {
    control:
      "These administrators and tokens can run programs as root on the nodes, so they gain control of the console and all its servers: {names}",
    stop: "These operators and tokens can stop the console: {names}",
    review:
      "If you do not want that, change their roles or revoke the tokens under View ▸ Settings ▸ People first.",
    nobody:
      "Only owners can administer or operate this cluster. Any administrator that you add later can control the console.",
  },
  open: "Open {url}",
};

export const consolePairPhrases = {
  "step.check-console": "Check the console's package and settings on {node}",
  "step.announce-console": "Send the new address to all servers",
  "step.send-console": "Copy the data to the cluster's disk",
  "step.restore-console": "Check and restore the data",
  "step.start-console": "Start the console at {url}, and stop this one",
  "console-pair.no-group":
    "No group of this cluster runs a console. Configure the application “Understudy console” first.",
  "console-pair.already-there": "This console already runs in the group {group}.",
  "console-pair.not-online": "The group {group} is not online. Bring it online first.",
  "console-pair.left-behind":
    "The agents on {servers} are not connected or too old, so they would not find the console again. Start or update them, or forget these servers.",
  "console-pair.busy": "Another operation is running. Move the console after it has ended.",
  "console-pair.moving": "The console is moving to a cluster. Try again at its new address.",
  "console-pair.other-version":
    "This node needs version {version} of the package understudy. Install it there.",
  "console-pair.other-place":
    "The data would not be on the cluster's disk. Remove {setting} from {file} on this node.",
  "console-pair.other-address":
    "Agents would refuse the console's certificate. Add {address} to UNDERSTUDY_ADDRESS in {file} on this node.",
  "console-pair.other-ports":
    "The console has other ports on {node} than on {other}. Set the same ports on every node.",
  "console-pair.unreachable":
    "This server cannot reach port {port} of {host}, so it would lose the console. Check its routes and firewalls.",
  "console-pair.no-disk":
    "No disk is mounted at {directory}, so the data would be missing after a failover. Add a disk to the group.",
} as const;

export const consolePairOperationTypes = { "cluster/move-console": "Move console" };

export const consolePairWords = {
  screens: { consolePair },
  phrases: consolePairPhrases,
  operations: consolePairOperationTypes,
} as const;
