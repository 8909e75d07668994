/** English texts about rules that contradict each other. */
export const ruleConflicts = {
  title: "Rules that contradict each other",
  none: "No contradicting rules were found.",
  drift:
    "Other tools have changed the cluster. This page includes their changes only after you take them over.",
};

export const conflictPhrases = {
  "conflict.preferred-banned":
    "{group} prefers {node}, but {node} is not a possible owner of the group or of one of its resources. The preference has no effect.",
  "conflict.no-common-owner":
    "{groups} must run on the same node ({rules}), but have no possible owner in common. At least one of them cannot run.",
  "conflict.different-homes":
    "{groups} must run on the same node ({rules}), but prefer different nodes: {nodes}. Only one preference can be followed.",
  "conflict.home-not-common":
    "{groups} must run on the same node ({rules}), but not all of them may run on the preferred owner {node}.",
  "conflict.apart-in-group":
    "{one} must never run with {other} ({rule}), but both belong to {group}. The group cannot run completely.",
  "conflict.together-and-apart":
    "{one} and {other} must run on the same node ({rules}) and on different nodes ({rule}). Remove one of these rules.",
  "conflict.apart-on-one-node":
    "{one} must never run with {other} ({rule}), but {node} is the only possible owner of both. One of them cannot run.",
  "conflict.circle": "The start order is circular: {path} ({rules}). Once stopped, these cannot start again.",
} as const;
