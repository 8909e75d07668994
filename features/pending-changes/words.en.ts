/** English texts about pending changes. */
export const pendingChanges = {
  title: "Pending changes",
  save: "Save as Pending",
  notShown: "This form does not include your pending changes.",
  full: "Too many changes are pending. Apply or discard them first.",
  noStorage: "This browser does not allow saving. Apply the change instead.",
  notice:
    "{count, plural, one {# change is} other {# changes are}} pending in this browser and not applied to the cluster yet.",
  applying: "The pending changes are being applied.",
  review: "Review Changes…",
  intro:
    "These changes are applied in one step: all or none. If two of them change the same setting, the later one counts.",
  apply: "Apply All",
  discard: "Discard All…",
  confirmDiscard: "Yes, Discard All",
  remove: "Remove",
};
