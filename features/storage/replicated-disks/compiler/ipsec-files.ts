import { MADE_HERE } from "@/features/storage/replicated-disks/compiler/drbd-file";
import { keyIn, layoutIn } from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import { IPSEC_PORT } from "@/features/storage/replicated-disks/protocol";

/** Higher than any of strongSwan's, whose policies therefore win while it runs. */
const LAST_PRIORITY = "2000000000";

/** How a node encrypts one disk. */
export interface Ipsec {
  connection: string;
  /** For swanctl. */
  conf: string;
  /** For `ip xfrm policy`. They block the disk's port whenever strongSwan has no policy for it. */
  selectors: string[][];
}

export const blockArguments = (selector: string[]): string[] => [
  "xfrm",
  "policy",
  "update",
  ...selector,
  "action",
  "block",
  "priority",
  LAST_PRIORITY,
];

/** Derived from DRBD's file, so it follows every change of servers, addresses and keys. null: the disk is not encrypted. */
export function ipsecOf(file: string, hostname: string): Ipsec | null {
  const key = keyIn(file);
  if (key === null) return null;
  const layout = layoutIn(file);
  const own = layout?.copies.find((copy) => copy.hostname === hostname);
  const peer = layout?.copies.find((copy) => copy !== own);
  if (!layout || !own || !peer) throw new Error("DRBD's file does not name this server and its peer");
  const { port } = layout;
  const connection = `understudy-drbd-${port}`;
  const [ownId, peerId] = [own, peer].map((copy) => `@${copy.hostname}.${connection}`);
  // Both nodes connect to each other's port.
  const child = (name: string, local: string, remote: string) => `      ${connection}-${name} {
        mode = transport
        local_ts = dynamic[${local}]
        remote_ts = dynamic[${remote}]
        esp_proposals = aes256gcm16-modp3072
        start_action = trap
      }`;
  const conf = `${MADE_HERE}
connections {
  ${connection} {
    version = 2
    local_addrs = ${own.address}
    remote_addrs = ${peer.address}
    # One UDP port carries everything. Firewalls and clouds often drop plain ESP.
    local_port = ${IPSEC_PORT}
    remote_port = ${IPSEC_PORT}
    encap = yes
    mobike = no
    # A node that has restarted replaces its old connection.
    unique = replace
    proposals = aes256-sha256-modp3072
    local {
      auth = psk
      id = ${ownId}
    }
    remote {
      auth = psk
      id = ${peerId}
    }
    children {
${child("in", `tcp/${port}`, "tcp")}
${child("out", "tcp", `tcp/${port}`)}
    }
  }
}
secrets {
  ike-${connection} {
    id-own = ${ownId}
    id-peer = ${peerId}
    secret = 0x${key}
  }
}
`;
  const any = own.address.includes(":") ? "::/0" : "0.0.0.0/0";
  const selectors = ["in", "out"].flatMap((dir) =>
    ["sport", "dport"].map((end) => ["src", any, "dst", any, "proto", "tcp", end, `${port}`, "dir", dir]),
  );
  return { connection, conf, selectors };
}

/** The kernel forgets its policies at a boot. Pacemaker must not start DRBD without them, and must stop it before strongSwan ends. */
export const pacemakerSettings = ({ selectors }: Ipsec): string => `${MADE_HERE}
[Unit]
Wants=strongswan.service
After=strongswan.service

[Service]
${selectors.map((each) => `ExecStartPre=ip ${blockArguments(each).join(" ")}\n`).join("")}`;
