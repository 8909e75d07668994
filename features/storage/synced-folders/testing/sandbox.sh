#!/bin/sh
# Two nodes without a cluster, in namespaces that end with this script's input.
# Arguments: an empty directory, the hosts' Debian root, the files to add to it.
set -eu
mount -t tmpfs tmpfs "$1"
cd "$1"
mkdir cib
for node in alpha bravo; do
    mkdir "$node" "$node.upper" "$node.work"
    mount -t overlay overlay -o "lowerdir=$3:$2,upperdir=$node.upper,workdir=$node.work" "$node"
    mount -t proc proc "$node/proc"
    mount --rbind /dev "$node/dev"
    mount --bind cib "$node/var/lib/pacemaker/cib"
    echo "$node" >"$node/etc/hostname"
done
echo ready
read -r _
