/** English texts about backups. */
export const backups = {
  verbs: { backups: "Backups" },
  title: "Backups",
  about: "Backups of this console: its database, keys and certificates. Clusters run without them.",
  emptyTitle: "Backups are not set up",
  emptyText:
    "If the console's machine is lost, every server has to join again, and the history is gone. A daily backup on another machine prevents that.",
  setUp: "Set Up Backups…",
  settings: "Settings…",
  backUpNow: "Back Up Now",
  running: "Backing up…",
  fact: {
    lastGood: "Last good backup",
    none: "none yet",
    next: "Next backup",
    off: "The schedule is off.",
    kept: "Kept",
    keptCount: "{count, plural, one {the newest scheduled backup} other {the newest # scheduled backups}}",
    encryption: "Encryption",
    encrypted: "on",
    plain: "Off. Anyone with a backup controls the console and its servers.",
    unreadable: "The stored passphrase and keys cannot be read. Open the settings and enter them again.",
  },
  restore:
    "To restore a backup, stop the console and run this on its machine. For the steps, see Restore the console in the manual.",
  restoreUnsure:
    "If this backup is encrypted, use `--passphrase-file` with the passphrase that was set then. Otherwise leave the option out.",
  restoreStored:
    "To restore a backup, download it, stop the console and run this on its machine. For the steps, see Restore the console in the manual.",
  column: { at: "Time", by: "Requested by", result: "Result", size: "Size", file: "File" },
  schedule: "Schedule",
  state: { waiting: "Waiting", running: "Running", succeeded: "Complete", failed: "Failed" },
  download: "Download",
  deleted: "Deleted, newer ones are kept",
  form: {
    title: "Backup settings",
    save: "Save",
    cancel: "Cancel",
    enabled: "Back up every day",
    time: "Time",
    timeHint: "By the clock of the console's machine.",
    keep: "Number kept",
    keepHint: "Older scheduled backups are deleted. Backups made with Back Up Now stay.",
    keepError: "must be a number from 1 to 365",
    place: "Store backups in",
    places: { directory: "a directory", s3: "an S3-compatible store" },
    endpoint: "Address of the store",
    region: "Region",
    bucket: "Bucket",
    bucketInHost: "Put the bucket in the host name (needed for Alibaba OSS, Tencent COS and Huawei OBS)",
    folder: "Folder (optional)",
    accessKey: "Access key",
    secretKey: "Secret key",
    directory: "Directory",
    directoryHint:
      "On the console's machine. Choose a subdirectory of a network share, so that backups survive the loss of this machine. Do not choose the mount point itself: without the share, backups would fill the local disk.",
    passphrase: "Passphrase",
    passphraseHint: "Encrypts the backups. Keep it elsewhere too: without it, they cannot be restored.",
    twice: "Repeat the passphrase",
    notTheSame: "The passphrases differ.",
    encrypt: "Encrypt backups",
    unchanged: "unchanged",
  },
};

/** Sentences that the console sends. */
export const backupPhrases = {
  "attention.backup-failed": "The console's last backup failed.",
  "attention.backup-overdue": "The console's scheduled backup was not made.",
  "attention.backup-unencrypted":
    "The console's backups are not encrypted. Anyone with one controls the console and its servers.",
  "field.backup.store-address": "must be an address such as https://s3.example.com",
  "field.backup.store-in-clear": "is needed for backups in a store",
  "field.backup.store-needs-name": "must have a name, not an IP address, if the bucket is in the host name",
  "field.backup.bucket": "must have 3 to 63 lower-case letters, digits, dots or hyphens",
  "field.backup.folder": "must have letters, digits, dots, hyphens and underscores, separated by slashes",
  "backup.inside-data":
    "{directory} is in the console's data directory and would be lost with it. Choose another directory.",
  "backup.no-bucket": "The store {endpoint} has no bucket {bucket}. Create it, or choose another one.",
  "backup.store-refuses":
    "The store {endpoint} refuses the access key: {reason}. Check the key and its rights to write, read and delete.",
  "backup.store-silent": "The store {endpoint} does not answer: {reason}",
  "backup.store-failed": "The store {endpoint} did not accept the backup: {reason}",
  "backup.store-differs":
    "The store {endpoint} did not return what was sent to it. No older backup was deleted. Check the store.",
  "backup.store-redirects":
    "The store {endpoint} redirects to another address: {reason}. Enter the address of the bucket's region.",
  "backup.needs-bucket-in-host":
    "The store {endpoint} needs the bucket in the host name. Select this option in the backup settings.",
  "backup.wrong-region": "The bucket {bucket} is in the region {region}. Enter this region and its address.",
  "backup.wrong-address":
    "The bucket {bucket} is served by {address}. Enter this address without the bucket, and its region.",
  "backup.proxy-failed":
    "The store {endpoint} was not reached through the proxy {proxy}: {reason}. Check UNDERSTUDY_PROXY and UNDERSTUDY_NO_PROXY.",
  "backup.store-not-allowed": "UNDERSTUDY_BACKUP_HOSTS does not allow {host}.",
  "backup.interrupted": "The console ended during the backup.",
  "backup.unreadable-secrets":
    "The stored passphrase and keys cannot be read. Open the backup settings and enter them again.",
  "backup.failed": "The backup could not be made: {reason}",
  "backup.unknown": "This backup is not complete, or has been deleted.",
  "backup.gone": "The file {name} is no longer where it was stored.",
  "backup.other-store":
    "The console no longer has a key for {endpoint}. Download the backup from that store.",
  "backup.not-set-up": "Choose first where backups go.",
  "backup.running": "A backup is running already.",
} as const;

/** Title of the page. */
const purposes = { backups: "Backups of the console's own data." };

export const backupPages = { backups: "Backups" };

/** Button of the attention item. */
export const backupSettings = { backups: "Open Backups" };

/** What people do, in the audit. */
export const backupActions = {
  "backup/start": "Back up the console",
  "backup/download": "Download a backup",
  "backup/change-plan": "Change the backup settings",
};

export const backupWords = {
  screens: { backups },
  phrases: backupPhrases,
  settings: backupSettings,
  pages: backupPages,
  purposes,
  audit: backupActions,
} as const;
