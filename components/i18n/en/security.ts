export const security = {
  tab: "Security",
  asking: "Checking the nodes",
  traffic: "Messages between the nodes and to the console",
  column: {
    node: "Node",
    cipher: "Current protection by Corosync",
    key: "Key (start of its SHA-256)",
    certificate: "Certificate of its agent",
  },
  protected: "encrypted with {cipher}, signed with {hash}",
  open: "not encrypted: anyone on the network can pose as a node",
  notRunning: "the cluster service does not run",
  silent: "its agent does not answer",
  unknown: "unknown",
  noKey: "it has no key",
  until: "until {date}",
  keysDiffer:
    "The nodes have different keys. After a restart, a node with a different key cannot reach the others. Replace the key.",
  trafficHint:
    "Anyone who knows the key can pose as a node. If a server or its backup is lost, replace the key with Replace Cluster Key in the cluster's menu. Agents talk to the console over TLS, each with its own certificate.",
  people: "People who can sign in to this console",
  notSignedIn: "no open session",
  signedIn: "last signed in on {at}",
  peopleHint:
    "Assign roles for the whole console and for single clusters under View ▸ Settings ▸ People. Administrators of the nodes themselves (root, the group `haclient`) can change the cluster there.",
};
