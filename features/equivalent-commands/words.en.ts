/** English texts about the commands of pcs and crm. */
export const equivalentCommands = {
  title: "As pcs or crm commands",
  hint: "Run as root on one node. The commands skip the safety checks of the console, and their changes appear here as made with other tools.",
  none: "No {tool} command is available for this operation.",
};

export const commandPhrases = {
  "commands.partial":
    "The commands may cover only a part. They leave out packages, files, disks, witnesses and link options, and for crm all of corosync.conf.",
  "commands.remote": "To reach the nodes, pcs needs pcs host auth first.",
  "commands.masked": "Replace {mask} with the password.",
  "commands.afterwards":
    "If it changes the Pacemaker configuration, the commands are shown when it has succeeded.",
} as const;
