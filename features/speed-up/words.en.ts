const speedUp = {
  title: "Speed Up Failover",
  verbs: { "speed-up": "Speed Up Failover…" },
  line: "{count, plural, one {# setting} other {# settings}} could make failover faster.",
  intro: "Choose what to change. Services keep running.",
  nothing: "There is nothing to propose for this cluster now.",
  offer: {
    delays: "Skip the fencing delay for a node that is already off",
    processes: "Detect at once when a process ends",
    watches: "Leave a node that loses the clients' network",
    shortConsensus: "Declare a silent node lost after {seconds, number} s",
    lanFast: "Use LAN-fast: declare a silent node lost after {seconds, number} s",
  },
  about: {
    delays: "For {names}. A node that still has power keeps its delay.",
    processes: "For {names}. A restart outside the console then counts as a failure.",
    watches: "For {names}. If all nodes lose the network, nothing moves.",
    shortConsensus:
      "Two nodes need little time to agree. But a host that pauses for more than {pause, number} s has less time to return before it is fenced.",
    lanFast:
      "Hosts and networks were quiet for {days} days. A host that pauses for {pause, number} s, as in a snapshot or live migration, is fenced.",
  },
  untimed: "Test the fence device to see whether its delay can be skipped for a node that is already off.",
  measuring:
    "LAN-fast is proposed after {needed} days without long pauses of hosts or networks. Days so far: {days}.",
};

export const speedUpWords = { screens: { speedUp } } as const;
