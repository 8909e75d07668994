export const applicationData = {
  standing: {
    newest: "newest",
    current: "current",
    behind: "behind",
    copying: "being copied",
    absent: "no copy",
    unknown: "unknown",
  },
  copy: {
    missing: "Does not answer",
    servedLast: "Served last",
    notServedLast: "Did not serve last",
    written: "Last written {at}",
    writtenUnknown: "Time of last write unknown",
    lacks: "Lacks {size}",
  },
  facts: {
    application: "Application",
    groups: "Groups",
    connect: "Connect",
    readOnly: "Connect, read-only",
    data: "Data of {resource}",
  },
  node: {
    evict:
      "{node} has a copy of this data. The copy stays on the server and is not updated afterwards. The server's access to the other copies ends.",
    confirmOff:
      "These applications start only on a node with current data. If only {node} has it, they stay down until you switch {node} on or choose another copy.",
  },
  delete: {
    title: "Delete application {name}",
    action: "Delete Application",
    erase: "Delete and Erase Data",
    part: "{part} is a part of {name}, and can only be deleted with it.",
    text: "{name} stops, and the cluster forgets all its parts. What the console set up for it on the nodes is removed.",
    resources: "Resources",
    rules: "Rules",
    question: "What happens to the data?",
    data: {
      keep: "Keep it on the nodes",
      erase: "Erase it on all nodes",
      notErasable: "Erase it on all nodes (the console cannot erase this data)",
    },
    newest: "The newest data of {resource} stays on {place}.",
    older: "Do not use the copy on {places}: it may be old or incomplete.",
    acceptUnknown: "It is unknown which copy is the newest. Delete anyway; I will compare the copies myself.",
    final: "Erased data cannot be restored from the console.",
    reason: "Reason",
  },
  choose: {
    title: "Choose Data to Keep: {application}",
    action: "Use This Copy",
    use: "Use the Copy of {place}",
    which: "Copy to keep",
    recommended: "recommended",
    notNeeded: "No choice is needed now: the cluster knows which copy to use.",
    awaited:
      "{place} has the newest data. Switch it on, and nothing is lost. Choose another copy only if it is lost for good.",
    perhapsAwaited: "{place} does not answer and may have newer data. Switch it on before you choose.",
    switchOn: "Switch On {place}",
    loss: {
      nothing: "Loses nothing.",
      since: "Loses the writes after {at}.",
      unknown: "Loses every write that only another copy has.",
    },
    accept: "I accept the loss with {place}: {loss}",
  },
};
