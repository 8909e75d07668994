/** Not in the agent's package: a disk must keep working after the agent is removed. */
export const FENCE_PEER_FILE = "/etc/drbd.d/understudy-fence-peer";

export const fencePeerScript = `#!/bin/bash
# Made by Understudy. Runs DRBD's own handler.
#
# Pacemaker 2.1.7 and newer note a node's membership as a time, and the handler of drbd-utils 9.22 knows only the older words.
# It would wait 90 s for every lost peer, with writes suspended. This translates what it reads.
cibadmin() {
  # DRBD 9's handler computes a patch from this query, so it must see the CIB as it is.
  if [[ $UNDERSTUDY_DRBD9 && $* == -Q ]]; then command cibadmin -Q; return; fi
  command cibadmin "$@" | sed -E '/<node_state /{
    s/ in_ccm="0"/ in_ccm="false"/; s/ in_ccm="[0-9]+"/ in_ccm="true"/
    s/ crmd="0"/ crmd="offline"/; s/ crmd="[0-9]+"/ crmd="online"/
  }'
  return "\${PIPESTATUS[0]}"
}
if [[ $1 == --drbd9 ]]; then
  export -f cibadmin
  UNDERSTUDY_DRBD9=1 exec /usr/lib/drbd/crm-fence-peer.9.sh --role Promoted
fi
# The handler takes host names for node names. Where they differ, its constraint would bar every node.
uname() {
  local node
  if [[ $* == -n ]] && node=$(crm_node --name 2>/dev/null) && [[ $node ]]; then echo "$node"; else command uname "$@"; fi
}
export -f cibadmin uname
if [[ $DRBD_PEER ]]; then
  peer=
  while read -r _ node _; do
    [[ $node == "$DRBD_PEER" ]] && peer=$node && break
    [[ \${node%%.*} == "\${DRBD_PEER%%.*}" ]] && peer=$node
  done < <(crm_node --list 2>/dev/null)
  # Without a name, the handler takes the only other node.
  export DRBD_PEER=$peer
fi
exec /usr/lib/drbd/crm-fence-peer.sh --role Promoted "$@"
`;
