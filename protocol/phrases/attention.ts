/** The attention list. */
export const attention = {
  "attention.group-starting": "{group} is down. The cluster is starting {resource} for it.",
  "attention.group-down": "{group} is down.",
  "attention.group-failed": "{group} is down: {resources} failed on {nodes}.",
  "attention.group-waits": "{group} is down: no node can run it now.",
  "attention.group-partial": "{group} runs only in part. Not running: {resources}.",
  "attention.group-not-promoted": "{group} has no primary.",
  "attention.group-not-everywhere": "{group} is not running on all of its nodes.",
  "attention.group-no-standby": "{group} has no standby. If {owner} fails, it goes down.",
  "attention.groups-no-standby": "{count} groups on {owner} have no standby. If {owner} fails, they go down.",
  "attention.obstacle.paused": "Paused: {nodes}",
  "attention.obstacle.draining": "Being drained: {nodes}",
  "attention.obstacle.down": "Down: {nodes}",
  "attention.obstacle.maintenance": "In maintenance: {nodes}",
  "attention.obstacle.fencing": "Being fenced: {nodes}",
  "attention.obstacle.joining": "Joining the cluster: {nodes}",
  "attention.obstacle.unknown": "State unknown: {nodes}",
  "attention.obstacle.not-allowed": "Not a possible owner: {nodes}",
  "attention.obstacle.unhealthy": "Unhealthy by the node attributes #health-…: {nodes}",
  "attention.obstacle.failed": "{resource} failed on {node}",
  "attention.stuck-stopping": "{group} is stuck: {resource} does not stop on {node}.",
  "attention.stuck-starting": "{group} is stuck: {resource} has not finished starting.",
  "attention.resource-blocked":
    "{resource} could not be stopped on {nodes}. The cluster will not restart or move it until you clean up the failure.",
  "attention.resource-left-alone":
    "{resource} failed on {nodes}. Because of its settings, the cluster will not restart or move it until you clean up the failure.",
  "attention.quorum-lost":
    "{cluster} has no quorum (votes: {votes}, needed: {needed}). Services stay down until it has quorum again.",
  "attention.waits-for-all":
    "{cluster} waits for {nodes}. After a start it must see every node once, because the others may be running the services. Services stay down until then.",
  "attention.waits-for-all-cure":
    "Start {nodes}. If that is not possible, make sure that it is off, then confirm this.",
  "attention.quorum-cure": "Bring one of these nodes back: {nodes}",
  "attention.partitioned": "The cluster is partitioned: {one} on one side, {other} on the other.",
  "attention.cluster-stopped": "{cluster} is stopped on all nodes. No services are running.",
  "attention.cluster-unknown": "The state of {cluster} is unknown: no agent reports it.",
  "attention.creation-failed":
    "The creation of {cluster} did not finish. Its servers may be partly set up, and no service is protected.",
  "attention.failing-over": "{node} failed. The cluster is failing over.",
  "attention.step.fence": "Fence {node}",
  "attention.step.start": "Start {application}",
  "attention.step.starting": "Start {application} ({resource})",
  "attention.step.started": "{application} runs on {node}",
  "attention.node-down": "{node} is down.",
  "attention.fencing-slow":
    "{node} is lost and has not been fenced yet. The cluster waits for its fence device.",
  "attention.node-not-fenced":
    "{node} is lost and has not been fenced. If you are sure that it is off, confirm it.",
  "attention.fencing-attempt": "Fencing has no result yet. One attempt can take about {seconds} s.",
  "attention.waits-for-fencing": "Down until then: {groups}",
  "attention.node-unfenceable":
    "No fence device can switch off {node}. If it crashes, its groups stay down until you confirm that it is off.",
  "attention.no-fence-device":
    "Fencing is on, but there is no fence device. If a node crashes, its groups stay down.",
  "attention.fencing-off":
    "Fencing is off. If a node hangs, its groups may run on two nodes at once and damage their data.",
  "attention.fence-device-failed":
    "Fence device {device} does not work. If a node crashes, its groups stay down.",
  "attention.fence-device-replaced":
    "Fence device {device} does not work. Its nodes can still be fenced by another device.",
  "attention.fence-device-untested":
    "Fence device {device} has not been tested since its last change. If it does not answer, failover hangs.",
  "attention.fence-device-silent":
    "Fence device {device} did not answer about {targets} in its last test, when asked by {nodes}. Failover may hang.",
  "attention.fence-delay-short":
    "{device} answers slowly. The fencing delay for {node} must be at least {needed} s, but is {delay} s. If the two nodes lose contact, both may be fenced, and all services stop.",
  "attention.timing-unfit":
    "The detection timing is too short for these hosts. A node that works may be declared lost and fenced.",
  "attention.timing-pause": "{node} paused for {ms} ms. This timing needs less than {limit} ms.",
  "attention.timing-pings":
    "Consensus and ping timeout are both short, so a pause of {ms} ms can be enough. Choose a profile, or raise one of them.",
  "attention.timing-switches-late":
    "The heartbeat uses one network at a time, and changes to the next too late. Choose a profile. If one is chosen already, restart the cluster service on one node after another.",
  "attention.timing-round-trip":
    "A heartbeat from {from} to {to} took {ms} ms over {network}. This timing needs less than {limit} ms.",
  "outdated.disk-check": "{names}: a disk that hangs is not noticed.",
  "attention.data-disk-full":
    "The data disk of {group} is almost full: {megabytes} MB free on {path}. Writes may fail, on any node.",
  "attention.disk-full":
    "The disk of {node} is almost full: {megabytes} MB free on {path}. Services there may fail.",
  "attention.address-taken":
    "Another machine uses the address {address}. Clients may connect to the wrong machine.",
  "attention.address-also-on": "It is also on {nodes}",
  "attention.network-down": "The network {network} does not connect all nodes.",
  "attention.network-lost": "The network {network} is down on {nodes}.",
  "attention.heartbeat-continues": "The heartbeat continues on {networks}.",
  "attention.stays-unwatched":
    "{group} stays on {node}, cut off from its clients: it does not watch this network.",
  "attention.stays-all-lost": "{group} stays on {node}: no other node has this network.",
  "attention.stays-for-data":
    "{group} stays on {node}, cut off from its clients: no standby receives its data, so a move could lose writes. It moves when a standby has caught up.",
  "attention.stays-no-standby":
    "{group} stays on {node}, cut off from its clients: no other node can take it over.",
  "attention.witness-lost":
    "The witness does not answer {nodes}. Until it does, the cluster survives fewer failures.",
  "attention.witness-too-fast":
    "With a witness, this detection timing needs two processors on each node. There is only one on {nodes}, so the cluster can lose quorum when a node returns. Choose LAN-safe, or add a processor.",
  "attention.witness-low-priority":
    "When another node fails, {nodes} can lose the witness's vote, and with it quorum. Corosync has a higher priority there than the witness's client, and there is only one processor. Raise the client's priority, or add a processor.",
  "attention.agent-silent":
    "The agent on {node} does not answer. The cluster keeps running, but you cannot manage {node} from this console.",
  "attention.agent-or-node-silent": "The agent on {node} does not answer. The server may be off.",
  "attention.agent-restart": "On {node}, run: systemctl restart understudy-agent",
  "attention.agent-over-limit":
    "The agent on {node} exceeds a limit of the console. The cluster keeps running, but you cannot manage {node} from this console.",
  "attention.agent-not-understood":
    "The agent on {node} uses a protocol version that this console does not support.",
  "attention.certificate-expired":
    "The console's certificate expired on {date}, so browsers refuse it. Renew {file}.",
  "attention.certificate-expires": "The console's certificate expires on {date}. Renew {file}.",
  "attention.console-overloaded":
    "The console is overloaded: states, history and notifications are delayed. Clusters still fail over on their own. Close unused browser windows, use a faster machine, or move clusters to a second console.",
  "attention.schedules-dropped":
    "Planned work was removed because its creator no longer has the role (items: {count}). Schedule it again if you still need it.",
  "schedule.busy": "Another change was still running at the latest start time.",
  "schedule.unreachable": "The console could not reach the cluster at the latest start time.",
  "schedule.late": "The latest start time passed, for example because the console or its database was down.",
  "attention.drift": "Other tools changed the configuration of this cluster (changes: {count}).",
  "attention.maintenance":
    "{name} is in maintenance: the cluster does not monitor it, and nothing fails over.",
  "attention.failed": "{name} failed.",
  "attention.failed-with": "{name} failed, and {node} was down too.",
  "attention.lost-network": "{node} lost the network {network}.",
  "attention.failed-on": "{name} failed on {node}.",
  "attention.moved": "{group} moved to {node}, down for {outageMs}",
  "attention.moved-at-least": "{group} moved to {node}, down for {outageMs} and up to {moreMs} more",
  "attention.moved-unmeasured": "{group} moved to {node}",
  "attention.restarted-unmeasured": "{group} was restarted on {node}",
  "attention.restarted": "{group} was restarted on {node}, down for {outageMs}",
  "attention.restarted-at-least":
    "{group} was restarted on {node}, down for {outageMs} and up to {moreMs} more",
  "attention.no-outage": "No application was down.",
  "attention.unknown":
    "This item is no longer on the list: it was resolved or has changed. Nothing was acknowledged.",
  "attention.past": "This time is in the past. Nothing was acknowledged. Choose a later time.",
  "attention.cause.failure": "{node}: {text}",
  // For resource agents that return an exit code without a message.
  "attention.cause.not-installed":
    "{node}: the program is not installed, or its configuration file is missing or wrong",
  "attention.cause.not-configured": "{node}: the resource's parameters are wrong",
  "attention.cause.not-running": "{node}: the service stopped unexpectedly",
  "attention.cause.no-privileges": "{node}: no permission to read or write a file that it needs",
  "attention.cause.error": "{node}: the service reported an error; see the log",
} as const;
