export const approval = {
  title: "Waiting for approval",
  notice:
    "{count, plural, =1 {One dangerous operation is waiting} other {# dangerous operations are waiting}} for a second person's approval.",
  show: "Show",
  close: "Close",
  empty: "No operation is waiting for approval.",
  emptyText:
    "On clusters that require it, dangerous operations wait here until a second person approves them. You find the setting in a cluster's Properties ▸ Security.",
  waits: "Waits for a second person's approval. Nothing was done.",
  askedBy: "Requested by",
  why: "Why",
  until: "Expires",
  own: "You requested this operation. Another person with the required role must approve it.",
  withdraw: "Withdraw",
  approve: "Approve and Run",
  whyNot: "Reason for refusal (shown to the requester)",
  refuse: "Refuse",
  nobodyHint:
    "Is nobody available to approve it? An owner can assign the role under View ▸ Settings ▸ People. In an emergency, root on a node can act without the console, with the cluster's own commands.",
  switchesOff: "After that, one person alone can start dangerous operations on this cluster.",
  approvedBy: "approved by {user}",
  mayWait: "On this cluster, dangerous operations start only after a second person has approved them.",
  setting: "Second person's approval",
  isOn: "On: dangerous operations on this cluster wait until a second person approves them.",
  isOff:
    "Off: one person alone can start dangerous operations on this cluster, with a reason and the password.",
  change: "Change…",
  onTitle: "Require a second person's approval on {cluster}",
  onText:
    "Two people are then needed for every dangerous operation. One person requests the operation; another person with the same role approves it within an hour and enters the password. Until then nothing is done.",
  onHint:
    "A second person must have the required role. Consider nights with only one person on call: an owner can name emergencies that do not wait. Failovers and the cluster's own fencing need no approval.",
  on: "Switch On",
  offTitle: "Stop requiring a second person's approval on {cluster}",
  offText:
    "A second person must approve this change too. After that, one person alone can start dangerous operations on this cluster.",
  off: "Ask to Switch Off",
  dangers: "List of dangerous operations",
  emergency: {
    choose: "Choose Emergencies…",
    chooseTitle: "Emergencies on {cluster}",
    chooseText:
      "The chosen operations do not wait for a second person. They still need a reason and the password. Each is reported in the audit, the events and the notifications, and is shown to those who could have approved it until one of them acknowledges it. A request that is dangerous in several ways starts only if all of them are chosen.",
    approvalOff: "This cluster requires no second person now. The choice applies when it does.",
    save: "Save Emergencies",
    saved: "Saved.",
    except: "These emergencies start at once and are reported afterwards:",
    notice:
      "{count, plural, =1 {One emergency operation was} other {# emergency operations were}} started without approval. Review and acknowledge.",
    started: "Emergency: started without a second person's approval.",
    open: "A second person must acknowledge it after it has ended.",
    acknowledge: "Acknowledge Emergency",
    acknowledgedBy: "Acknowledged by {user}.",
  },
};
