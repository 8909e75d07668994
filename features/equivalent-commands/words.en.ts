/** English texts about the commands of pcs and crm. */
export const equivalentCommands = {
  title: "As pcs or crm commands",
  hint: "Run as root on one node, or where a comment says. The commands skip the safety checks of the console, and their changes appear here as made with other tools.",
  none: "No {tool} command is available for this operation.",
};

export const commandPhrases = {
  "commands.partial":
    "The commands may cover only a part. They leave out packages, files, disks, witnesses and link options, and for crm all of corosync.conf.",
  "commands.remote": "To reach the nodes, pcs needs pcs host auth first.",
  "commands.masked": "Replace {mask} with the password.",
  "commands.afterwards":
    "If it changes the Pacemaker configuration, the commands are shown when it has succeeded.",
  "commands.native":
    "pcs and crm cannot do this, so the line uses another program. It covers only the main step.",
  "commands.no-crm":
    "crm changes Corosync's files on other nodes only with SSH access for root, so only pcs is shown.",
  "commands.unchanged": "No change that pcs or crm could make is recorded for this operation.",
  "commands.none-check": "This check runs in the agents and changes nothing, so there is no command for it.",
  "commands.none-console": "This concerns the console and its agents, which pcs and crm do not know.",
  "commands.none-resume":
    "pcs and crm cannot resume an interrupted set-up: with them, destroy the cluster and create it again.",
  "commands.none-restore":
    "This restores the console's stored configuration, of which pcs and crm have no copy.",
  "commands.none-replace":
    "pcs and crm cannot replace a node's server: with them, remove the node and add it again.",
  "commands.none-packages": "pcs and crm install no packages: use each server's package manager.",
} as const;

export const commandWords = {
  screens: { equivalentCommands },
  phrases: commandPhrases,
} as const;
