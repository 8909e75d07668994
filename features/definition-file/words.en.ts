/** English texts of the export and import of a definition. */
export const definitionFile = {
  verbs: { "export-definition": "Export Definition…", "import-definition": "Import Definition…" },
  export: {
    title: "Export Definition of {name}",
    action: "Save File",
    contains:
      "The file contains the cluster's nodes, networks, fence devices, groups, resources and options. You can import it into this cluster or another one.",
    secrets:
      "It contains neither the cluster's key nor the passwords of fence devices and resources. An import asks for the passwords of resources that the cluster lacks.",
    drift:
      "Another tool has changed the cluster. The file does not contain these changes until you take them over.",
  },
  import: {
    title: "Import Definition into {name}",
    action: "Import",
    about:
      "The groups, resources and options of an exported file replace those of this cluster. Its name, nodes, networks, quorum and fencing stay. You can undo the import under Revisions.",
    choose: "Choose File…",
    source: "Revision {revision} of {name}, exported {exportedAt}",
    missing: "The file contains no passwords. Enter those that this cluster does not have.",
    secret: "{parameter} of {resource}",
    tooLarge: "The file is too large. The limit is 1 MB without indentation.",
    unreadable: "The file cannot be read as text. Save it as UTF-8 and choose it again.",
  },
};

/** Sentences that the console sends. */
export const definitionFilePhrases = {
  "revised.imported": "imported a file with revision {revision} of {name}",
  "field.import.refused": "cannot be imported",
  "import.not-json":
    "The file is not valid JSON, or is incomplete. Choose a file made with Export Definition.",
  "import.not-a-definition":
    "The file is not a cluster's definition. Choose a file made with Export Definition.",
  "import.newer": "A newer console made the file. Upgrade this console to version {version} or later.",
  "import.invalid":
    "The file has a missing, unknown or wrong value at {place}. Correct it, or export the file again.",
  "import.too-many-resources":
    "The file has {count} groups and resources. The limit is {most}. Divide them among several clusters.",
  "import.too-many-devices":
    "The file has {count} fence devices. The limit is {most}. Remove them: they are not imported.",
  "import.too-many-rules":
    "The file has {count} constraints. The limit is {most}. Sets and tags count once for each pair of resources that they link.",
  "import.name-of-device":
    "A resource in the file and a fence device of this cluster are both called {name}. Rename one of them.",
  "import.changes-fencing":
    "The import would change fencing. Move fence devices out of groups with other resources, in the file and in this cluster.",
  "import.dangerous":
    "The import would switch start-up fencing off, export or link another disk, or loosen the limits of a folder. That needs a reason and the password. Make this change in the console first, or remove it from the file.",
  "import.secret-empty":
    "In the file, the parameter {parameter} of {resource} has no value. Nothing was changed. Add the value, or remove the parameter.",
  "import.secret-missing":
    "{resource} needs the secret parameter {parameter}, which files do not contain. Nothing was changed. Enter its value.",
  "import.groups-deleted": "These groups are not in the file. They will be stopped and deleted: {groups}",
  "import.other-cluster":
    "The file is from {cluster} on other servers. If that cluster still runs, make sure that both do not use the same addresses or disks.",
  "import.groups-offline": "New groups stay offline until you bring them online: {groups}",
  "import.unknown-nodes":
    "This cluster does not have these nodes of the file: {nodes}. Check the preferred and possible owners after the import.",
  "import.fencing-stays": "The file has other fencing settings. They are not imported.",
  "import.settings-stay":
    "The file has other settings for networks, witness, detection timing or time. They are not imported.",
} as const;

export const definitionFileOperationTypes = { "definition/import": "Import definition" };

export const definitionFileWords = {
  screens: { definitionFile },
  phrases: definitionFilePhrases,
  operations: definitionFileOperationTypes,
} as const;
