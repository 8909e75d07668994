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
