/** Texts about applications and their data. */
export const applications = {
  "safety.part-deleted":
    "{part} is a part of {application}, which cannot work without it. To remove it, delete the application {application}.",
  "safety.part-changed":
    "This change of {part} would separate {application} from its data, or let two nodes write it. Keep the setting, or delete the application {application} first.",
  "safety.application-deleted":
    "This change would remove {application} and leave its set-up on the nodes. Delete the application {application} first.",
  "safety.not-set-up":
    "This change would add {application} without setting it up on the nodes. Create it with its wizard instead.",
  "safety.facts-changed":
    "This change would alter which site has the newest data of {application}. Switch sites on the Storage page instead.",
  "safety.group-stranded":
    "{group} runs with the primary of {clone}, and would start without its data. Delete {group} first, or remove its dependency on {clone}.",
  "safety.last-copy-leaves":
    "{node} has the only current copy of the data of {application}. Wait until another node has a current copy.",
  "safety.last-copy-barred":
    "{node} has the only current copy of the data of {application}, and could no longer run it. Wait until another node has a current copy.",
  "safety.last-copy-away":
    "{node} has the only current copy of the data of {application}. Switch {node} on. If it is lost for good, choose another copy on the Storage page first.",
  "safety.copies-unknown":
    "It is unknown whether {node} has the only current copy of the data of {application}. Bring {application} online on another node first.",
  "safety.rename-unprotected":
    "The copy of {application} on {node} is not known to be current, and a rename would make the cluster forget which copy is the newest. Rename when all copies are current.",
  "safety.data-without-fencing":
    "{application} needs fencing. Without it, one network failure lets two nodes write its data. Configure a fence device, and keep fencing enabled.",
  "step.follow-cluster": "Update the applications' settings and keys on {node}",
} as const;
