/** English texts about the services of a server. */
export const discovery = {
  title: "What runs here",
  searching: "Looking for services. This changes nothing on the server.",
  found: "Checked",
  refresh: "Refresh",
  none: "No application runs on this server. Stopped services are not listed: start yours, then refresh.",
  notInPast: "Services are not recorded. Return to the present to see them.",
  system: "System services ({count})",
  systemNote: "Their files and data are not examined.",
  byCluster: "Run by the cluster",
  toCheck: "{count} to check",
  noneFound: "None found",
  sizeUnknown: "size unknown",
  sharedWith: "also used by {services}",
  except: "without {paths}",
  limits: "Check the data folders: a folder that no setting names and no process has open may be missing.",
  facts: {
    data: "Data",
    ports: "Ports",
    talksTo: "Talks to",
    jobs: "Scheduled jobs",
    startedBy: "Started by",
    compose: "Compose project",
    images: "Image",
    users: "Users",
    program: "Programs",
    configuration: "Configuration",
    certificate: "Certificates",
    unit: "Unit files",
    emptyFolders: "Other folders",
    packages: "Packages",
  },
  gaps: {
    "data-in-shared-folder":
      "It writes to {about}, where other programs also keep files. This is not listed as data. Give the data a folder of its own.",
    "data-in-container":
      "It has written to {about} inside the container. These files are lost with the container. Put data on a volume.",
    "folder-not-searched":
      "{about} was not searched completely: it is too large, on the network or not the service's own. It may contain more data.",
    "path-with-variable": "A path in {about} contains a variable. Check that its folders are listed.",
    "runs-as-root": "It runs as root and may write anywhere. Check that all its data folders are listed.",
    "sites-unknown":
      "No web server on this server passes requests to it, so its sites and their data are unknown.",
    "periodic-script":
      "The script {about} seems to work on this service. To list it as a job, run it from /etc/cron.d or a timer.",
    "packages-unknown":
      "The package manager did not answer, so packages and some programs are missing. Refresh to try again.",
    "list-incomplete":
      "Some entries are missing: there are too many, time ran out, or a file could not be found or named.",
    "engine-silent": "{about} did not answer, so its containers are missing. Check it, then refresh.",
    "outside-units":
      "Port {about} belongs to none of these services. To list its program, run it from a system unit.",
  },
};

export const phrases = {
  "discovery.units-unreadable":
    "systemd did not list its units, so the services are unknown. Check the server's load, then try again.",
  "data.left":
    "The data in {folder} does not fail over. Move it to a cluster disk, or synchronise the folder. For a protected service, stop protecting it and protect it again.",
  "data.left-in-container":
    "The container {name} has written to {folder} outside its volumes, which does not fail over. Give it a volume there, or a tmpfs if these files do not matter.",
  "data.running":
    "{program} runs with {name} = {value}, so a crash can lose acknowledged writes. Set it to {wanted}, also in the configuration file.",
  "data.override":
    "{program} acknowledges some commits before they are on disk: {name} is {value}. Run: `{file} RESET {name}`",
  "data.tables":
    "A crash of {program} can lose rows of tables that are not crash-safe, such as {name} ({value} in all). Convert them to InnoDB.",
  "data.unlogged":
    "A crash of {program} empties its unlogged tables, such as {name} ({value} in all). Convert each with ALTER TABLE … SET LOGGED.",
  "data.unchecked":
    "{program} did not report its settings, so it is unknown whether a crash loses writes. The check needs a local login: {reason}",
} as const;

export const discoveryWords = { screens: { discovery }, phrases } as const;
