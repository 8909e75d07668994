/** Errors: what happened, what it means, what to do. */
export const problems = {
  "adopt.no-cluster":
    "There is no cluster on {node}. Nothing was changed. Create a new cluster with this server instead.",
  "adopt.not-one-cluster":
    "{one} and {other} do not belong to the same cluster: their corosync.conf or keys differ. Nothing was changed. Adopt each cluster separately, or correct the outdated file.",
  "adopt.not-running":
    "The cluster is stopped on {nodes}, so its resources cannot be read. Nothing was changed. Start the cluster first.",
  "adopt.address-unknown":
    "In the cluster's configuration {node} has the address {address}, but no adapter of the server has it. Nothing was changed. Correct the address on the server or in corosync.conf.",
  "adopt.node-not-joined":
    "{node} is a node of this cluster, but its server has not joined the console. Nothing was changed, and the cluster keeps running. Join {node} first.",
  "corosync-conf.malformed":
    'This corosync.conf cannot be read: line {line}, column {column}: expected the start of a section, the end of an open one, or "key: value", each on its own line.',
  "corosync-conf.would-not-start":
    "With this change, Corosync would not start again: {reason}. Nothing was written. Correct the quorum section of corosync.conf on all nodes, take over the change, and try again.",
  "corosync-conf.not-as-decided":
    "Corosync would read the changed corosync.conf differently from the saved configuration ({difference}). Nothing was written. Make this change in corosync.conf on all nodes, then take it over.",
  "internal.unexpected": "An unexpected error occurred. Nothing more was changed. See the log for details.",
  "input.invalid": "The request contains invalid values. Nothing was changed. The details show which ones.",
  "input.incomplete": "The request did not arrive completely. Nothing was changed.",
  "input.too-complex":
    "The request has more than {entries} entries in a list, {values} values in all or {depth} levels. Nothing was changed.",
  "input.too-large": "The request is larger than {max} bytes or has no length. Nothing was changed.",
  "endpoint.unknown": "This address does not exist on the console.",
  "origin.refused":
    "This request came from another website. Nothing was changed. Use the console's own page.",
  "sign-in.needed": "You are not signed in, or your session has expired. Sign in and try again.",
  "access.refused":
    "This requires the role {role} for the whole console. Nothing was changed. An owner of the console can give you this role.",
  "access.refused-cluster":
    "This requires the role {role} on this cluster. Nothing was changed. An owner of the console can give you this role.",
  "reason.needed":
    "This action requires a reason, which is recorded. Nothing was changed. Enter a reason and try again.",
  "approval.own":
    "You or one of your programs requested this, so another person must decide. Nothing was done. You can withdraw the request.",
  "approval.not-yours": "Another person requested this, so you cannot withdraw it. You can refuse it.",
  "approval.not-waiting":
    "This request is no longer waiting: it was approved, refused or withdrawn, or it expired. Reload it to see the result.",
  "approval.asker-may-not":
    "{user} requested this but no longer has the right to do it: the account was disabled, the token was revoked, or the role was changed. Nothing was done. Refuse the request, or request it yourself.",
  "approval.nobody-else":
    "This needs the approval of a second person with the same role, and no such person can sign in. Nothing was done. An owner can give someone the role under View ▸ Settings ▸ People. In an emergency, root can use the cluster's own commands on a node.",
  "approval.not-released":
    "Dangerous actions on this cluster need a second person's approval, and releasing the cluster would remove this protection. Nothing was changed. Switch off the approval first; a second person must approve that.",
  "approval.no-secrets":
    "This must wait for a second person's approval, and passwords are not stored while it waits. Nothing was changed. First change only the passwords, which needs no approval. Then repeat this request.",
  "emergency.own": "You or one of your programs requested this, so another person must acknowledge it.",
  "emergency.running": "This operation is still running. Acknowledge it when it has ended.",
  "emergency.not-open": "This operation is not an emergency, or it is already acknowledged.",
  "emergency.started":
    "{user} started an emergency operation on {subject} without approval. Reason: {reason}",
  "emergency.to-acknowledge": "A second person must acknowledge it in the console.",
  "approval.expired":
    "Nobody approved this in time, so it was not done. Request it again if you still need it.",
  "approval.refused": "{user} refused this, so it was not done.",
  "approval.withdrawn": "{user} withdrew this request, so it was not done.",
  "approval.not-understood":
    "The console was updated while this request waited for approval and can no longer run it. Nothing was done. Request it again.",
  "confirmation.needed":
    "This action requires your password. Nothing was changed. Enter your password and try again.",
  "confirmation.needed-at-provider":
    "You have no password here, so this action requires you to re-authenticate at your identity provider. Nothing was changed. Sign in there and try again.",
  "provider.off": "No identity provider is configured. Sign in with your password.",
  "provider.begin-again":
    "The sign-in failed: it was started in another browser, took too long, or was already used. Start again.",
  "provider.declined":
    "The sign-in failed: the identity provider refused it, or you cancelled it there. Try again, or sign in with your password.",
  "provider.unreachable":
    "The sign-in failed: the identity provider does not answer. Try again later, or sign in with your password.",
  "provider.proxy-failed":
    "Sign-in failed: the console did not reach the identity provider through its outgoing proxy. The console's log has the reason.",
  "provider.clock":
    "The sign-in failed: the identity provider's answer is not valid at the console's current time. Ask an administrator to compare the clocks of both.",
  "provider.wrong-answer":
    "The sign-in failed: the console could not verify the identity provider's answer. Try again. If it fails again, ask an administrator to compare the settings of both.",
  "provider.not-fresh":
    "This action requires you to re-authenticate, but the identity provider did not ask you to. Nothing was changed. Sign out there and try again.",
  "provider.not-linked":
    "Your account at the identity provider is not linked to an active user of this console. Open your invitation, or sign in with your password and link the account under Account.",
  "provider.linked-already":
    "This account at the identity provider is already linked to a user, or you are linked to another account. Nothing was changed. Remove that link first.",
  "provider.other-account":
    "You signed in at the identity provider as a different person. Nothing was changed. Sign out there and try again.",
  "provider.link-unknown":
    "This person is not linked to an account at the identity provider. The link may have been removed already.",
  "provider.only-way":
    "You have no password here, so you could not sign in any more. Nothing was changed. First ask an owner for a link to set a password.",
  "password.weak":
    "The password is too weak. Use at least {least} characters, and no common password or a variation of one. Nothing was changed.",
  "password.wrong": "This is not your password. Nothing was changed.",
  "person.unknown": "This person does not exist.",
  "person.last-owner":
    "This is the last owner who can sign in, and only owners can assign roles. Nothing was changed. Make another person owner first.",
  "person.name-taken":
    "{name} is already a user or invited. Nothing was changed. Choose another name, or withdraw the invitation.",
  "person.disabled":
    "This person is disabled and could not sign in with a password. Enable the person first.",
  "session.unknown": "This session does not exist. It may have ended already.",
  "sign-in.code-used": "This code was already used. Enter the next code from your app.",
  "sign-in.token-not-valid":
    "This token is not valid: it expired, was revoked or never existed. Nothing was changed. Create a new token in the console.",
  "access.in-person": "Tokens cannot be used for this; a person must sign in. Nothing was changed.",
  "access.token-not-dangerous":
    "This action is dangerous, and the token does not allow dangerous actions. Nothing was changed. Use the console, or create a token that allows them.",
  "api-token.name-taken":
    "A token named {name} already exists. Nothing was created. Choose another name, or revoke the existing token first.",
  "api-token.too-many":
    "A person can have at most {count} valid tokens. Nothing was created. Revoke one first.",
  "api-token.unknown": "This token does not exist. It may have been revoked already.",
  "invitation.unknown": "This invitation does not exist. It may have been used or withdrawn already.",
  "invitation.not-valid":
    "This link is not valid: it was used, withdrawn or has expired. Ask an owner of the console for a new one.",
  "operation.id-taken":
    "Another operation already has this id. Nothing was changed. Send the request again with a new id.",
  "sign-in.too-many": "Too many failed sign-ins from this address. Wait {seconds} seconds and try again.",
  "history.too-much":
    "More than {most} lines match. Nothing was exported. Choose a shorter time or fewer kinds.",
  "audit.not-stored":
    "The console cannot write its audit, so it accepts no changes. Clusters keep running. Check the free space of its database, and its log.",
  "database.full":
    "The disk with the console's data is full, so the change could not be saved. Clusters keep running. Free some space on the console's machine.",
  "database.down":
    "The console's database does not answer, so this action is not possible now. The clusters are not affected. Try again later.",
  "join-token.unknown": "This join token does not exist. It may have been withdrawn already.",
  "join.token-unknown":
    "This join line is not valid: it is unknown to the console or was withdrawn. Copy a new line from the console.",
  "join.token-used":
    "This join line was already used by {hostname} and cannot join another server. Copy a new line from the console.",
  "join.other-cluster":
    "This join line is only for servers of one cluster, but {hostname} belongs to another cluster, {cluster}. From the console, copy a line for that cluster or for any cluster.",
  "join.token-expired": "This join line has expired. Copy a new one from the console.",
  "join.token-malformed": "The token is incomplete. Copy the whole line from the console again.",
  "join.too-many":
    "This console already has {limit} servers, which is its limit. Forget servers that are no longer used, or join this server to another console.",
  "join.name-taken":
    "The server {hostname} has already joined, and its agent is connected. To join it again, stop that agent first. If this server is a copy of the first one, give it its own machine id: remove /etc/machine-id and /var/lib/dbus/machine-id, then run systemd-machine-id-setup.",
  "join.request-invalid":
    "The certificate request could not be signed, and the join line can no longer be used. Copy a new line from the console.",
  "join.already-joined":
    "This server has already joined the console at {console}. Nothing was changed. To join it again, run the line with UNDERSTUDY_AGAIN=1 before `sh`.",
  "join.address":
    "{address} is not the address of a console, such as 10.0.0.1:3443. Copy the line from the console again.",
  "join.refused": "The console refused this server without a reason. See the console's log.",
  "join.impostor":
    "The server at {console} is not the console that created this token. The token's secret was not sent, and nothing was changed. Check the address, and check that nobody intercepts the connection.",
  "join.clock":
    "The certificate of {console} is not valid at this server's time, {now}. Correct this server's clock, or the console's if this time is right, and run the line again. The token's secret was not sent.",
  "join.unreachable":
    "There is no answer from a console at {console}. Nothing was changed. Check that the console is running and that this server can reach it, then run the line again.",
  "server.joined-for-other":
    "{server} joined with a line that is only for the cluster {cluster}. To use the server elsewhere, stop its agent and run a new join line for any cluster on it, with `UNDERSTUDY_AGAIN=1` before `sh`.",
  "server.unknown": "The console does not know this server. It may have been removed in the meantime.",
  "server.in-cluster":
    "This server is a node of the cluster {cluster}. Before you forget the server, evict the node or destroy the cluster.",
  "server.renamed":
    "The server that was chosen as {node} is now called {hostname}. Nothing was changed. Start again with its new name.",
  "agent.not-understood":
    "The agent on {server} is connected, but uses a protocol version that this console does not support. Until this is solved, you can only update the agent. The server's page shows which of the two is older.",
  "agent.not-connected":
    "The agent on {server} is not connected, so you cannot manage this server now. Check that the server is running and can reach the console.",
  "agent.not-built":
    "This console has no agent package. If `UNDERSTUDY_AGENT_FOLDER` is set, check that folder. Otherwise reinstall the console.",
  "agent.lost":
    "The connection to the server's agent was lost during this action, so its result is unknown. Check the state of the cluster before you try again.",
  "agent.node-not-built":
    "This console has no Node for {architecture} servers. For its own architecture, install the package understudy-node-downloads on the console, or run `npm run package:node` in its checkout and restart it.",
  "agent.format-not-built":
    "This console was built without the agent's {format} package. Install the packaging tool (`rpmbuild` for RPM) where the console is built, then build and start the console again.",
  "agent.no-rollback":
    "The update was not started, because a rollback would be impossible: {file} is missing or is not the installed agent's package. Stop the agent, then run the line of Join Server with `UNDERSTUDY_AGAIN=1` before `sh`.",
  "agent.cannot-update":
    "The agent on {server} is too old to be updated from the console. Nothing was changed. Install the new agent by hand once: stop the agent, then run the line of Join Server with `UNDERSTUDY_AGAIN=1` before `sh`.",
  "agent.updating":
    "Another update of this agent is still running. Nothing was started. Try again in two minutes.",
  "agent.package-unreachable":
    "The agent's package could not be fetched from the console: {said}. Nothing was changed.",
  "agent.package-differs":
    "The downloaded agent package is not the expected one. Nothing was changed. The console's package may just have been replaced: try again.",
  "agent.update-cluster-busy":
    "The agent on {server} was not updated, because its cluster is starting, stopping or moving resources. Nothing was changed. Try again when the cluster is idle.",
  "agent.update-not-installed":
    "The new agent could not be installed on {server}. The previous agent was restored and works. The details show the output of the package manager.",
  "agent.update-ends":
    "The new agent on {server} kept failing right after its start. The previous agent was restored and works. See `journalctl -u understudy-agent` on the server.",
  "agent.update-unheard":
    "The new agent on {server} started, but the console received no report from it within a minute. The previous agent was restored and works. Check whether the console was off during the update, then try again.",
  "agent.update-not-begun": "The update of the agent on {server} was not started. Try again.",
  "agent.busy": "The agent has too many tasks. Nothing was started. Try again later.",
  "agent.identity-damaged":
    "The agent's identity file is damaged, so the agent cannot connect to its console. Run a new join line on the server, with `UNDERSTUDY_AGAIN=1` before `sh`.",
  "task.timeout":
    "The server's agent did not finish {task} within {seconds} seconds and may still be working on it. Check the state of the cluster before you try again.",
  "task.malformed-result":
    "The console cannot read the agent's answer to {task}. The agent probably has a different version: update it.",
  "task.result-over-limit":
    "The agent's answer to {task} exceeds the limit of {limit} for {place}. The task has ended, but its result is unknown. Check the state of the cluster before you try again.",
  "task.cancelled": "This was cancelled before it was finished.",
  "operation.ended":
    "This operation has already ended, so it cannot be cancelled. Its result shows what was done.",
  "operation.not-cancellable":
    "This operation cannot be cancelled safely, so it continues. Its page shows the reason.",
  "job.busy":
    "This server is still running the job {job}. Try again when it has ended. To see it, run: {command}",
  "job.killed": "The job's process was killed {count} times. For the cause, run on the server: {command}",
  "job.unknown":
    "The server has no record of this job, so it was not continued. Check the cluster's state before you try again.",
  "task.deadline": "The task did not finish in time.",
  "command.missing": "The program {program} is not installed on this server.",
  "command.failed": "{program} failed. The details show the command and its output.",
  "command.timeout":
    "{program} did not finish in time and was stopped. The server may be overloaded, or the service that it queries may hang.",
  "probe.cannot-bind":
    "UDP port {port} at {address} cannot be used ({reason}), so the connection could not be tested. Another program may use the port.",
  "xml.malformed": "A program on this server returned invalid XML. Its version may be too old or too new.",
  "xml.not-well-formed":
    "This is not well-formed XML. Check line {line}, column {column}; the details describe the error.",
  "xml.forbidden-character":
    "The value of {name} in {element} contains {character}, which is not allowed in XML. Remove it.",
  "adopt.not-a-cib": "This XML is not a CIB: its root element is {element}, not cib.",
  "adopt.one-configuration": "This CIB is incomplete: it must have exactly one configuration section.",
  "compile.native-part-malformed":
    "A native part cannot be written into the CIB: it must be exactly one well-formed element. The details show it.",
  "compile.not-a-definition": "This is not a valid definition: {place} is wrong. The details show why.",
  "page.unknown": "The item before this page is no longer in the list. Read the list again from its start.",
  "operation.unknown": "This operation does not exist.",
  "operation.busy":
    "Another change of {subject} is running, requested by {user}. Wait until it has finished, or cancel it if it allows that. Then try again.",
  "operation.interrupted":
    "The console was stopped during this operation, so its result is unknown. Check the state of the cluster, and repeat the operation if necessary.",
  "definition.changed":
    "The cluster's configuration was changed in the meantime, so your change was not saved. Check the new configuration, then repeat your change.",
  "network.unknown":
    "This cluster has no network {network}. It may have been removed or renamed in the meantime.",
  "network.transport":
    "This cluster's Corosync uses the transport {transport}, which does not support network changes while the cluster is running. Nothing was changed. Stop the cluster and change the transport to knet first, which needs Corosync 3.",
  "witness.not-answering":
    "The witness service was started on this server but did not answer within {seconds} s. See 'journalctl -u corosync-qnetd' there.",
  "witness.no-vote":
    "This node did not get the witness's vote within {seconds} s. Check that it can reach TCP 5403 of the witness, and see 'journalctl -u corosync-qdevice' on this server.",
  "witness.still-connected":
    "{cluster} is still connected to this witness after {seconds} s, so the witness service keeps running. Stop corosync-qdevice on the nodes that were not connected.",
  "witness.made-elsewhere":
    "The quorum device of {cluster} was set up with other tools. Nothing was changed. To manage it here, remove it with those tools, take over that change on the cluster's page, and then add a witness.",
  "witness.agents-missing":
    "The agents on {servers} are not connected. To set up the witness, all nodes and the witness must be connected. Nothing was changed. Reconnect these agents first.",
  "witness.not-restorable":
    "The witness is missing from corosync.conf, and can return only while all nodes and the witness are up. Nothing was changed. If a node is lost for good, evict it. If the witness is lost for good, choose Take Over.",
  "witness.needed":
    "Only {there} nodes of {cluster} are up. Without the witness, they have too few votes for quorum, so all services would stop. Nothing was changed. Bring more nodes online first.",
  "server.is-witness":
    "This server is the witness of the cluster {cluster}. Before you forget the server, choose another witness or none.",
  "key.differs":
    "{node} does not have the new key, so the old key was restored on all nodes. Check whether another program writes /etc/corosync/authkey there.",
  "key.not-confirmed":
    "All nodes have the new key, but {nodes} was lost before it confirmed that it uses it ({failed}). The old key was not restored, because {nodes} could not join the others with it. When its agent is connected again, check that the node is online, then replace the key again.",
  "witness.old-name":
    "Corosync on this node still uses the name {inMemory}, so the witness would not accept it as part of {cluster}. Stop and start the cluster service on this node first.",
  "corosync-conf.missing": "This server has no /etc/corosync/corosync.conf.",
  "network.agents-missing":
    "The agents on {nodes} are not connected, so their corosync.conf cannot be updated. They would not find the other nodes when they come back. Nothing was changed. Reconnect these agents first, or evict the nodes.",
  "network.conf-differs":
    "corosync.conf on {node} was changed with other tools, and changing the networks would overwrite it. Nothing was changed. First restore the configuration, on the cluster's page.",
  "network.nodes-apart":
    "{one} and {other} would lose all connections for a moment, because no unchanged network connects them now. Nothing was changed. Repair a network between them first, or add a network before you remove this one.",
  "network.not-put-back":
    "The network change failed ({failed}) and could not be rolled back on all nodes: {back} Check the networks' page, and compare /etc/corosync/corosync.conf on the nodes.",
  "conf.other-members":
    "corosync.conf was changed to have the nodes {theirs} instead of {ours}. This change cannot be taken over. Restore the configuration, and add or evict nodes with the console.",
  "conf.nodes-differ":
    "corosync.conf differs between {one} and {other}, so the change cannot be taken over. Nothing was changed. Restore the configuration, or make both files the same first.",
  "conf.addresses-in-use":
    "Corosync on {node} uses link {link} with the address {address} and cannot change the address of a link in use, so the configuration cannot be restored. Nothing more was changed. Take over the changes, and then set the network's addresses.",
  "corosync.reload-refused":
    "Corosync rejected the new configuration and still uses the old one. See 'journalctl -u corosync' on this server.",
  "simulation.incomplete":
    "The scheduler's simulation ended without a result, so the effect cannot be shown. Run 'crm_simulate --live-check' on a node to see the error.",
  "corosync-conf.refused": "Corosync on this server rejected the configuration, so it was not written.",
  "link.not-connected":
    "This node cannot reach {links} after {seconds} s. Check the cables, the addresses, and that UDP 5405 and the following ports are open between the nodes.",
  "link.not-taken":
    "Corosync on this server has the links {has} instead of {wanted}, although it reloaded its configuration. See 'journalctl -u corosync' there.",
  "timing.not-taken":
    "Corosync on this server does not use the new timing with all nodes after {seconds} s ({seen}). See 'journalctl -u corosync' there.",
  "engine.restart-refused":
    "This change restarts Corosync while resources keep running, but a resource of type {type} cannot run without Corosync. Nothing was changed. Choose a timing that uses the networks in the same way, or stop the cluster service on all nodes first.",
  "engine.left-in-maintenance":
    "Not all nodes came back ({failed}), so the whole cluster stays in maintenance. Do not end the maintenance or restore the configuration yet: the other nodes would start the missing node's resources a second time. First start the cluster service on the missing node, then restore the configuration on the cluster's page; this also ends the maintenance.",
  "definition.invalid": "The configuration contains errors. Nothing was changed. Correct the fields listed.",
  "console.unreachable":
    "The console did not answer, and may not have received the request. Your clusters keep running without it. Check the current state, then try again.",
  "cluster.unknown": "The console does not know this cluster. It may have been destroyed in the meantime.",
  "cluster.name-taken": "A cluster named {cluster} already exists. Choose another name.",
  "cluster.unreachable":
    "No agent of the cluster {cluster} is connected, so you cannot manage the cluster now. Check that its servers are running and can reach the console.",
  "cluster.no-quorum":
    "The reachable nodes of the cluster {cluster} have no quorum, so the cluster would not carry out this action. Nothing was changed. Bring the missing nodes back online first.",
  "cluster.not-known":
    "No node of the cluster {cluster} reports its state in time, so it is unknown whether the cluster has quorum. Check why Pacemaker does not answer on the nodes, and try again.",
  "cluster.not-reported":
    "The cluster was started, but no agent reported {node} as Up within {seconds} s, so the console cannot show its state. See the agents' logs.",
  "cluster.exists":
    "A server already has the configuration of another cluster, which this would destroy. Nothing was changed. Destroy that cluster first, or choose another server.",
  "cluster.not-being-created":
    "{cluster} has already been created, so there is nothing to resume or undo. To remove the cluster, destroy it.",
  "cluster.not-removed":
    "The configuration of {cluster} could not be removed from {nodes}. Check that these servers are running and their agents are connected, then try again.",
  "cluster.wrong-name":
    "The new configuration belongs to another cluster, not to {cluster}. Nothing was changed.",
  "cluster.not-encrypted":
    "The nodes of {cluster} do not encrypt their heartbeat, so there is no key to replace. Nothing was changed.",
  "cluster.no-authkey":
    "This server has no cluster key (/etc/corosync/authkey), and the console sent none. Nothing was changed.",
  "cluster.not-answering":
    "Corosync and Pacemaker were started, but Pacemaker does not answer after {seconds} s. See `journalctl -u corosync -u pacemaker` on this server.",
  "cluster.not-online":
    "After {seconds} s the cluster is not complete or has no quorum. Missing nodes: {nodes}. Check that Corosync is running there and that the networks allow UDP between all servers.",
  "name.not-confirmed": "The name that you typed is not {name}. Nothing was changed. Type the name exactly.",
  "name.taken":
    "Another group, resource or fence device of {cluster} is already named {name}. Choose another name.",
  "address.in-use":
    "{node} gets an answer from {address}, so the address is already in use. Nothing was changed. Free the address or choose another one.",
  "replace.still-there":
    "The agent on {node} is connected, so its server is still running. Nothing was changed. To use another server, switch this one off first.",
  "replace.other-name":
    "The chosen server is called {hostname}, not {node}. Nothing was changed. Give the server the node's host name, or evict the node and add the server under its own name.",
  "replace.other-addresses":
    "The chosen server does not have these addresses of {node}, which the other nodes use: {addresses}. Nothing was changed. Set these addresses on the server first.",
  "replace.not-known-down":
    "The old server of {node} may still be running in the cluster. Nothing was changed. Switch it off and wait until the node is shown as Down.",
  "node.unknown": "The cluster has no node {node}. It may have been evicted in the meantime.",
  "node.paused":
    "{node} is paused, so no group can move there. Nothing was changed. Resume the node, or choose another one.",
  "evict.nobody-else":
    "No other node is connected and runs the cluster service, so {node} cannot be evicted. Nothing was changed. Start another node first.",
  "node.last":
    "{node} is the last node, or not in this cluster. You cannot evict the last node; destroy the cluster instead.",
  "node.not-known-down":
    "The agent on {node} is not connected, and no other node can confirm that {node} is down. It may still be running its groups. Nothing was changed. Reconnect the agent, or switch the server off first.",
  "node.still-remembered":
    "Pacemaker still lists {node} {seconds} s after its removal. Run this on a remaining node: crm_node --force --remove {node}",
  "node.still-online":
    "{node} is still online in the cluster, so it cannot be removed. Stop the cluster service there first.",
  "node.not-drained":
    "{node} has not reached the requested state after {seconds} s. Still running there: {resources}. Pacemaker continues, and the node stays drained.",
  "node.drain-blocked":
    "The cluster leaves {resources} on {node}, because an earlier attempt to stop or check it failed there ({reason}). The node accepts no groups and stays drained. Stop the service on the node, then clean up the failure; or resume the node.",
  "node.drain-unmanaged":
    "{resources} stays on {node}, because it is in maintenance and the cluster does not move it. The node accepts no groups and stays drained. End the maintenance, or resume the node.",
  "cluster.drifted":
    "{cluster} was changed with other tools (changes: {count}), and your change would overwrite this. Nothing was changed. First take over the changes or restore the configuration, on the cluster's page.",
  "group.without-members":
    "{group} has no resources yet, so the cluster cannot save this setting. Nothing was changed. Add a resource first.",
  "failover-limit.not-moving":
    "{group} runs on several nodes at once and does not fail over, so it cannot have a failover limit. Nothing was changed.",
  "owners.opt-in":
    "In {cluster}, resources run only on nodes that a location rule allows (`symmetric-cluster` is off). These rules set the possible owners. Nothing was changed. Change the rules in the configuration instead.",
  "object.unknown":
    "There is no group or resource named {name}. Nothing was changed. It may have been deleted in the meantime.",
  "name.in-use":
    "{cluster} already uses the name {name} or an id derived from it. Nothing was changed. Choose another name.",
  "name.reserved": "{name} is reserved for the cluster itself. Nothing was changed. Choose another name.",
  "rename.is-cluster-address":
    "{name} cannot be renamed, because it is the cluster's own address. Nothing was changed.",
  "rename.is-fence-device":
    "{name} cannot be renamed, because its passwords are stored under this name. Nothing was changed.",
  "rename.is-bundle":
    "{name} cannot be renamed, because its containers and addresses are named after it. Nothing was changed.",
  "rename.is-node":
    "{name} cannot be renamed, because it is also a node of the cluster. Nothing was changed.",
  "rename.referred":
    "{element} refers to {name} in a way that cannot be renamed safely: in custom XML, by XPath or by a pattern. Nothing was changed. Change {element} first, under View ▸ More ▸ Configuration as XML.",
  "change-group.tied":
    "{resource} is part of {group}, which runs on several nodes, so it cannot be moved to another group. Nothing was changed.",
  "change-group.no-such-place":
    "{before} is not in {group}, so the resource cannot be placed before it. Nothing was changed. Choose another place.",
  "change-group.already": "{resource} is already in this group. Nothing was changed. Choose another group.",
  "dependency.empty-group":
    "{group} has no resources yet, so it cannot have dependencies. Nothing was changed. Add a resource first.",
  "dependency.circle":
    "This dependency would create a cycle: {path}. Nothing was changed. Remove one of these dependencies first.",
  "dependency.unknown":
    "{resource} does not depend on {on}. Nothing was changed. The dependency may have been removed in the meantime.",
  "dependency.shared":
    "The constraint {constraint} makes {resource} depend on {on} and also applies to other resources, so it cannot be removed for {resource} alone. Nothing was changed. Change it under View ▸ More ▸ Configuration as XML.",
  "order.members-differ":
    "The order must list every member of {group} exactly once. Its members are: {members}. Nothing was changed.",
  "order.contradicts":
    "{resource} depends on {on}, so it cannot start before it. Nothing was changed. Remove this dependency first.",
  "delete.dependants-differ":
    "Deleting {resource} also deletes the resources that depend on it, and these have changed since you confirmed. They are now: {dependants}. Nothing was changed. Check the list and confirm again.",
  "element.malformed":
    "<{element}> is not valid in this section. It must be one complete element with an id.",
  "element.other-id":
    "The id of this element is {id}, but the XML has {given}. Keep the id: other elements refer to it.",
  "element.id-taken": "An element with the id {id} already exists. Nothing was changed. Choose another id.",
  "resource.secret-missing":
    "The console has no value for the secret parameter {parameter} of {resource}. Nothing was changed. Create the resource with the password itself.",
  "element.not-carried":
    "The parameter {parameter} of {owner} contains a tab or a line break, which Pacemaker would alter. Nothing was changed.",
  "element.secret-in-clear":
    "{parameter} of {device} is a secret, but this text is stored and shown unencrypted. Nothing was changed. Remove the value.",
  "option.set-elsewhere":
    "{option} cannot be set here: Pacemaker sets it itself, or the console has a separate command for it. Nothing was changed.",
  "option.invalid":
    "These options are not valid, and Pacemaker would use their defaults: {options}. Nothing was changed. The details show what is allowed.",
  "confirm-off.is-up": "{node} is not off: it still sends its heartbeat. Nothing was done.",
  "confirm-off.not-awaited": "The cluster already knows that {node} is off. Nothing was done.",
  "confirm-off.not-ready":
    "Pacemaker on {node} did not answer within {seconds} s, so nothing was confirmed. Start the cluster service there, then try again.",
  "confirm-off.still-waits":
    "{node} was confirmed as off, but the cluster still has no quorum after {seconds} s. Check which other nodes it waits for.",
  "confirm-off.nobody-else":
    "No other node of the cluster is connected and has quorum, so the cluster cannot receive the confirmation that {node} is off. Nothing was done. Bring another node online first.",
  "fence-device.unknown":
    "This cluster has no fence device {device}. It may have been removed in the meantime.",
  "quorum.unknown":
    "Corosync does not answer on {node}, so its quorum is unknown. See `journalctl -u corosync` on that server.",
  "fence.itself": "{node} cannot fence itself. Nothing was done.",
  "fence.disabled": "Fencing is off in this cluster. Nothing was done.",
  "fence.no-device": "No fence device of this cluster can fence {node} now. Nothing was done.",
  "fence.no-quorum":
    "{through} has no quorum, so it must not fence {node}, which may be serving. Nothing was done. Check the networks between the nodes.",
  "fence.nobody-else":
    "No other node of the cluster is connected and has quorum, so {node} cannot be fenced. Nothing was done. Use the server's own power switch.",
  "cluster.not-all-connected":
    "The agents on {nodes} are not connected, so the whole cluster cannot be started or stopped. Nothing was changed. Reconnect these agents, or start or stop the nodes one by one.",
  "resource.not-there": "{resource} is not running on {node}, so it cannot fail there. Nothing was done.",
  "resource.fail-unsettled":
    "The failure of {resource} on {node} was reported to the cluster, but the cluster is still handling it after {seconds} s. It will continue. Check the state of the resource.",
  "node.maintenance-unknown":
    "The maintenance of {node} has not changed after {seconds} s. Another setting may override it, such as the maintenance of the whole cluster.",
  "promoted.cannot-move":
    "The primary role of {group} cannot go to {node}: Pacemaker would not promote it there.",
  "promoted.would-move-back":
    "{group} was promoted on {node} but would not stay there: another node has a higher score.",
  "promoted.not-there": "The primary role of {group} cannot go to {node}: {group} is not running there.",
  "promoted.timeout":
    "{group} was not promoted on {node} within {seconds} s. The move's constraint was removed. Check where the primary role is now.",
  "group.not-promotable": "{group} has no primary role. Nothing was changed.",
  "revision.unknown": "This cluster has no revision {revision}. Nothing was changed.",
  "definition.changed-meanwhile":
    "Another person changed the configuration while you were editing. It is now at revision {now}; your change is based on revision {expected}. Nothing was changed. Compare both and repeat your change.",
  "object.in-maintenance":
    "{of} is in maintenance, so Pacemaker does not start, stop or move {name}. Nothing was changed. End the maintenance first.",
  "group.takes-no-members":
    "{group} is a single resource, not a group, so it cannot contain others. Nothing was changed. Choose a group, or create a new one.",
  "group.unknown": "The cluster has no group {group}. It may have been deleted in the meantime.",
  "group.not-empty": "{group} still contains {resources}. Delete these resources first.",
  "group.empty": "{group} has no resources, so it cannot run or be moved. Add a resource first.",
  "group.cannot-move":
    "Pacemaker would not start {group} on {node}. Possible reasons are constraints, failures on that node, or a missing resource agent. Nothing was changed.",
  "group.would-move-back":
    "{group} would not stay on {node}: the cluster would move it back at once. To keep it there, set its failback to “never automatically”, or change its preferred owners.",
  "group.copy-not-ready":
    "{group} cannot move to {node} yet: {clone} does not report the copy there as ready to take over. Nothing was changed. Retry when that copy is up to date.",
  "group.constraint-left":
    "{group} was moved to {node}, but the move's constraint could not be removed. Remove it there with `crm_resource --clear --resource {group}`.",
  "group.move-timeout":
    "{group} was not fully online on {node} after {seconds} s. The details show where it runs now, if this is known.",
  "group.target-offline": "{node} is not online. Nothing was changed.",
  "group.target-standby":
    "{node} is drained or in maintenance, so no group can move there. Nothing was changed. Resume the node or end its maintenance first.",
  "group.unmanaged":
    "Pacemaker cannot move {group} now: it is unmanaged or blocked by a failure. Nothing was changed.",
  "group.has-constraint":
    "{group} has a constraint from an earlier manual move or ban. Nothing was changed. Remove it with `crm_resource --clear --resource {group}`.",
  "resource.unknown": "There is no resource {resource}. It may have been deleted in the meantime.",
  "resource.needed":
    "{dependent} depends on {resource}. Nothing was changed. Delete {dependent} first, or change its dependencies.",
  "safety.node-unfenceable":
    "No fence device can fence {node}. If it crashes, its groups stay down until you confirm that it is off. Add {node} to a fence device.",
  "safety.group-without-owner":
    "{group} could not run on any node. Allow at least one possible owner for it and its resources.",
  "safety.used-twice":
    "{group} already uses {value} on these nodes. If {resource} used it too, the cluster would mistake one for the other and stop the running service. Choose a different value for {resource}.",
  "safety.address-behind-router":
    "{address} cannot fail over to {node}, which is in another subnet. Give {group} a Network Name instead, or remove {node} from its possible owners.",
  "safety.address-of-node": "{address} is the node address of {node}. Choose a free address for {resource}.",
  "safety.address-not-of-network":
    "{address} does not belong to any network of the nodes. Choose a free address in one of their networks for {resource}.",
  "safety.passwords-stay":
    "These resources keep their current passwords, although the revision had others: {resources}. Change them in their properties.",
  "safety.passwords-return":
    "These resources get the passwords of that revision: {resources}. Check that they are still valid.",
  "safety.settings-stay":
    "These resources keep their current snapshot export, remote site and folder limits: {resources}. Change them on the Storage page.",
  "safety.fencing-stays-nodes":
    "The current fencing settings are kept: that revision has other nodes, and its fence devices cannot fence all current nodes.",
  "safety.fencing-stays-watchdog":
    "The current fencing settings are kept: that revision's watchdog timeout does not match the nodes.",
  "safety.fencing-stays-passwords":
    "The current fencing settings are kept: the password of {devices} was deleted with the device. To use the device, add it again.",
  "resource.not-installed":
    "{program} is not installed on {node}. Install it on every node that may run the resource.",
  "resource.file-missing":
    "{file} does not exist on {node} or cannot be read. Create it on every node that may run the resource.",
  "resource.process-of-other":
    "The configuration of {resource} uses the PID file of {group}, which is running on {node}. The cluster would mistake one for the other and stop the running service. Nothing was changed. Give {resource} its own PID file.",
  "resource.invalid":
    "The resource agent on {node} rejected the parameters of {resource}. Nothing was changed. The details show its message.",
  "resource.failed":
    "{resource} failed to {operation} on {node}: {reason}. The cluster does not retry automatically. Repair the cause, then bring it online again.",
  "resources.held-back":
    "These resources did not reach the requested state: {resources}. Nothing failed, but a rule or the state of the nodes prevents it.",
  "resources.not-settled":
    "These resources have not reached the requested state after {seconds} s: {resources}. The cluster is still working on it.",
  "fencing.check-failed":
    "{failed} of {asked} fence device queries failed; the steps show which. Fencing would fail in the same way. Correct the parameters and test again.",
  "fencing.power-unknown": "{device} does not report whether {plug} is on or off. Check the plug's name.",
  "fencing.not-confirmed":
    "Without fencing, two servers may write the same data at the same time and damage it. To continue without fencing, type the cluster's name ({cluster}) to confirm.",
  "fencing.no-delay-wrapper":
    "A fencing delay in milliseconds needs a current, connected agent on {node}. Nothing was changed. Update the agent, or use whole seconds.",
  "fence-device.no-check":
    "Agents like {type} cannot report the power state without risk to the password, so this device was not tested. Fence a node once to see that it works.",
  "fence-device.failed":
    "The fence device ({type}) did not report whether {plug} is on. Check its address, its credentials and the plug's name.",
  "cib.not-a-configuration":
    "The new configuration is not the configuration section of a CIB. Nothing was changed.",
  "cib.foreign-section": "The console must not write the section {section} of the CIB. Nothing was changed.",
  "cib.not-a-cib": "The live CIB has no configuration section.",
  "cib.changed":
    "The cluster's configuration was changed in the meantime (now {live}, expected {guard}). Nothing was changed by this action. Check the new configuration and repeat your change.",
  "cib.invalid": "Pacemaker found errors in the configuration, so it was not applied. The details list them.",
  "backup.no-directory":
    "The directory {directory} does not exist. Create or mount it, or choose another one.",
  "backup.no-rights":
    "The console may not write to {directory}. Change the owner or the mode of the directory, or choose another one.",
  "backup.read-only":
    "{directory} is read-only for the console. Choose another directory. If the console is a systemd service, it may write only where `ReadWritePaths=` allows it: add the directory with `systemctl edit understudy`, then restart the service.",
  "backup.file-differs":
    "The backup in {directory} differs from what was written, and was deleted. Check the disk or the network share.",
  "backup.no-room": "There is no space left in {directory}. Free some, or choose another directory.",
} as const;
