/** English texts about remote sites. */
export const remoteSite = {
  verbs: {
    "choose-site": "Choose Active Site…",
    "new-remote-site": "New Remote Site…",
  },
  title: "Remote site of {disk}",
  role: {
    active: "This site is active",
    standby: "This site is the standby",
  },
  peer: "Other site: {site}. A copy is sent every {minutes} minutes.",
  unknownSite: "unknown",
  unknownTime: "the last copy",
  recoveryPoint: "Recovery point: {at}. If the active site is lost, later writes are lost.",
  noRecoveryPoint: "No complete copy is known at the standby site.",
  link: {
    title: "New remote site",
    action: "Link Sites",
    text: "Snapshots of a disk are copied to another cluster, which can take over if this site is lost. Create a disk of more than twice the size of the data there first, with the same application. All nodes need an SSH server.",
    active: "Disk at this site",
    standby: "Disk at the standby site",
    choose: "Choose a disk",
    none: {
      active: "This cluster has no disk without a remote site.",
      standby: "No other cluster has a disk for it.",
    },
    every: "Minutes between copies",
    port: "SSH port of the nodes",
    range: "Enter a whole number from {min} to {max}.",
    cost: "The services on {disk} go offline. All files there are replaced at the first switch or rehearsal.",
  },
  switch: {
    action: "Switch to {site}",
    text: "The services stop, the last changes are copied and checked, and the services start at {site}. No data is lost, and copies then go the other way. Point your clients or DNS to the addresses of {site} afterwards.",
  },
  choose: {
    action: "Choose Active Site",
    lost: "The active site does not serve its disk, or does not answer. Taking over starts the services at the standby site from its last copy, or from its own files if no copy has arrived since it was active. The console can stop the other site only when it answers: make sure that it is down.",
    both: "The site that you choose stays or becomes active, with the files that it has now. The other site stops its services and becomes the standby. Its own files are kept on its disk until you delete them.",
  },
  kept: {
    inPlace: "{site} keeps its own files of {at} in {path}. The next rehearsal or switch moves them aside.",
    moved: "{site} keeps its own files of {at} in {path}.",
    title: "Kept files of {site}",
    action: "Discard Kept Files",
    deleteMoved: "{path} is deleted. Changes that only {site} had on {at} are lost for good.",
    deleteInPlace:
      "The next rehearsal or switch replaces the files in {path}. Changes that only {site} had on {at} are then lost for good.",
  },
  rehearse: {
    action: "Rehearse Switch",
    text: "A fresh copy is sent and compared file by file. The services then start on it at {site}, and stop again. The active site keeps serving, so both run for a moment: they must not share an address or send the same mail.",
  },
  unlink: {
    action: "Remove Link",
    kept: "These kept files stay on their disks, but are no longer listed: {kept}. To free their space, discard them first.",
    text: "No more copies are sent. Both disks keep their files, and the standby's services stay offline.",
  },
};

export const remoteSitePhrases = {
  "revised.site-active": "made {resource} the active site",
  "revised.site-standby": "made {resource} the standby site",
  "revised.site-removed": "removed the remote site of {resource}",
  "attention.site-behind": "The standby site has no current copy of {disk}.",
  "attention.both-active":
    "Both sites of {disk} count as active, and only the later one serves. Choose the site whose data to keep.",
  "attention.both-standby": "No site of {disk} is active. Choose the site whose data to keep.",
  "site.standby-offline":
    "This is the standby site, so {resource} would serve old data beside the active site. Use Rehearse Switch, a switch or Choose Active Site.",
  "outdated.site-ticket":
    "{names}: after a takeover by the remote site, this site would serve old data when it returns.",
  "attention.site-waits":
    "The services of {disk} wait, because the other site has not confirmed that it is still the standby. If it has not taken over, choose this site.",
  "revised.site-nodes": "updated the nodes of the other site, {site}",
  "attention.site-lost":
    "The active site does not serve {disk}, or does not answer. If it is lost, take over at the standby site.",
  "attention.site-wrong":
    "The active site of {disk} does not have the newest files. Choose the site whose data to keep.",
  "reason.site-diverged": "Both sites are active, so each may have writes that the other lacks.",
  "reason.site-unknown": "The disks do not record which site was active last.",
  "reason.site-older": "Its files are from before the last switch.",
  "step.site-not-told":
    "The other site of {disk} does not answer, and still lists the old nodes and their keys. Rehearse a switch when it is back.",
  "step.site-not-ended":
    "The other site of {disk} does not answer, and keeps its end of the link. Choose Remove Link there.",
  "site.has-newer":
    "{site} has newer files than {other}, which would overwrite them. Nothing was changed. Choose the active site on the Storage page.",
  "site.served-later":
    "{other} became active after {site}, so keeping {site} would discard what was written there. Nothing was changed. Choose the active site on the Storage page.",
  "site.newest-unknown":
    "No site is active, and the disks do not record which was active last. Nothing was changed. Choose the active site on the Storage page.",
  "step.site-keys-open":
    "{site} connects from other addresses than its own, as behind NAT. Its keys are accepted from any address.",
  "site.copy-older": "This site's files are newer than the copy. They were not changed.",
  "site.files-superseded": "This site's files are from before the last switch, so they are not sent.",
  "step.apply-copy": "Replace the files at {site} with the newest copy",
  "step.keep-files": "Keep the files of {site}",
  "step.delete-copies": "Delete the old copies at {site}",
  "step.delete-kept-files": "Discard {folder}",
  "site.peer-silent": "No node of the other site reports a running cluster, so the site counts as lost.",
  "site.no-room":
    "A rehearsal needs {needed} MiB beside the files that this site keeps, but only {free} MiB are free. Its files were not changed. Discard the kept files on the Storage page first.",
  "site.standby-rollback":
    "{disk} is the standby of another site. A rollback would bring back its old copies and its old role, and a takeover would then serve old data. Mount the snapshot to copy files from it, or remove the link first.",
  "site.half-applied":
    "A copy was only partly applied at this site, so it cannot become active with these files. Choose the other site, or take over from the last copy while the other site's disk is offline.",
  "site.copy-gone": "The other site replaced this copy with newer ones while it was being applied. Retry.",
  "site.no-rrsync":
    "This server cannot receive copies without {file}. Install `rsync-rrsync`, then retry. On older releases, copy `rrsync` there from rsync's documentation and make it executable.",
  "site.no-ssh":
    "This server has no SSH server with an Ed25519 host key (ECDSA in FIPS mode). Install `openssh-server`, then retry.",
  "site.odd-mount-point":
    "The mount point {mountPoint} may contain only ASCII letters, digits, dots, hyphens and underscores.",
  "site.no-copy": "This site has no complete copy yet. Its files were not changed.",
  "site.not-linked": "{disk} has no remote site. Nothing was changed.",
  "site.linked": "{disk} already has a remote site. Nothing was changed.",
  "site.same-cluster": "The standby must be another cluster. Nothing was changed.",
  "cancelled.site-transfer": "{user} cancelled the transfer. {subject} is still the active site.",
  "site.switch-interrupted":
    "The switch was interrupted, and the other site does not answer. The services may be offline at both sites. Repeat the switch when it is back. If it is lost, use Choose Active Site.",
  "site.peer-unreachable": "The other site does not answer, or no longer has this link. Nothing was changed.",
  "site.peer-works":
    "{site} still serves its disk, so a normal switch loses nothing. Nothing was changed. To take over anyway, take its group offline first.",
  "site.not-standby": "{site} is not the standby of an active site. Nothing was changed.",
  "site.no-emergency":
    "This also changes {site}, where it is not an emergency. Nothing was changed. An owner must name it as an emergency on both clusters or on neither.",
  "site.needs-approval":
    "{site} requires a second person's approval. Nothing was changed. Switch it on for both clusters first.",
  "commands.none-sites":
    "This coordinates two clusters and copies data between them, while pcs and crm work on one cluster.",
};

export const remoteSiteOperationTypes = {
  "remote-site/link": "Link remote site",
  "remote-site/switch": "Switch sites",
  "remote-site/rehearse": "Rehearse switch of sites",
  "remote-site/delete-kept-files": "Discard kept files of a site",
  "remote-site/unlink": "Remove remote site",
};

export const remoteSiteRemedies = { "choose-site": "Choose Active Site…" };

export const remoteSiteWords = {
  screens: { remoteSite },
  phrases: remoteSitePhrases,
  operations: remoteSiteOperationTypes,
  remedies: remoteSiteRemedies,
} as const;
