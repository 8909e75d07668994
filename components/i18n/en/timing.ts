export const timing = {
  title: "Detection Timing of {cluster}",
  apply: "Apply",
  which: "How soon is a silent node declared lost?",
  profile: { "lan-fast": "LAN-fast", "lan-safe": "LAN-safe", cloud: "Cloud", custom: "Custom" },
  forWhom: {
    "lan-fast": "Less than a second, for your own servers on a quiet network",
    "lan-safe": "For your own servers and most virtual machines",
    cloud: "For machines that a provider moves or freezes while they run",
    custom: "Your own values",
  },
  promise: "declared lost after {seconds, number} s",
  watchdog: "Fencing by watchdog takes {seconds} s.",
  thenFencing:
    "After that, the node is fenced and its groups start on another node. This takes additional time. If all nodes fail together, there is no failover: the cluster has to start again, and two nodes wait for each other.",
  headStart: "If two nodes lose contact, fencing of {node} is delayed by {seconds} s.",
  witness:
    "With a witness, the other nodes may wait a few seconds longer, until the witness has detected the loss too and given its vote.",
  cost: {
    pause:
      "A node whose host pauses for {seconds, number} s or more is declared lost and fenced, although it works.",
    active: "The heartbeat uses all {links} networks at the same time; their order has no effect on it.",
    passive: "The heartbeat uses one of the {links} networks at a time, in their order.",
    cable:
      "If a heartbeat cable is pulled, a node may be fenced: the next network takes over after up to {loss, number} s, but the token is lost after {token, number} s.",
    flapping:
      "If a network fails again within {seconds} s after its return, the failure is detected late, and a node may be fenced. This does not happen if the heartbeat uses every network at once, as with LAN-safe.",
    outage: "If a node crashes, the outage of its groups is at least {seconds, number} s.",
  },
  now: {
    runs: "Current timing",
    by: "{profile}: declared lost after {seconds, number} s",
    unknown: "unknown: no node reports",
    values: "token {token} ms, consensus {consensus} ms, ping every {interval} ms, lost after {timeout} ms",
    links: "Heartbeat",
    passive: "one network at a time, in their order",
    active: "all networks at the same time",
    asOf: "Age of these values",
    differs: "Nodes with other values",
    pauses: "Longest pause of each host",
    pause: "{node} {ms} ms",
    noPause: "{node} under 50 ms",
    notWatched: "{node} unknown",
    lastHour: "in the last hour",
  },
  effect: {
    changes: "A silent node is declared lost after {to, number} s instead of {from, number} s.",
    same: "A silent node is declared lost after {to, number} s, as before.",
    steps:
      "The nodes switch to shorter times in steps. Each step is verified on all nodes before the next one. Services keep running.",
    restart:
      "Corosync reads how to use the networks only when it starts. It is therefore restarted on one node after another, a few seconds each. Services keep running, but nothing fails over until this is done.",
  },
  unfit: {
    title: "{profile} does not fit these hosts",
    notKnown: "It is unknown whether {profile} fits these hosts",
    pause: "{node} paused for {ms} ms ({age} ago); this timing needs less than {limit} ms.",
    "round-trip":
      "A heartbeat from {from} to {to} took {ms} ms over {network} ({age} ago); this timing needs less than {limit} ms.",
    "not-measured": "{node} is not measured: its agent does not report.",
    means: "A node that is delayed for longer may be declared lost and fenced, although it works.",
  },
  field: {
    token: "Token (ms)",
    tokenHint: "After this time without an answer, a node is suspected to be lost.",
    consensus: "Consensus (ms)",
    consensusHint: "Time to agree on the remaining nodes. Empty: 1.2 times the token, here {ms} ms.",
    coefficient: "For each node beyond two (ms)",
    coefficientHint: "Added to the token. Empty: {ms} ms.",
    interval: "Ping interval (ms)",
    intervalHint: "How often each network is pinged. Default: {ms} ms.",
    timeout: "Ping timeout (ms)",
    timeoutHint: "After this time without an answer, a network counts as down. Default: {ms} ms.",
    range: "a whole number from {min} to {max}",
    mode: "The heartbeat uses",
    passive: "one network at a time, in their order",
    active: "all networks at the same time",
  },
};
