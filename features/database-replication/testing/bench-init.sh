#!/bin/sh
# Process 1 of a bench node. Arguments: its name, its folder, the lower layers of its root, the folder that nodes share.
# It ends with its input, so no node outlives its test.
set -e
root=$2/root
[ -d "$2/upper" ] || is_new=true
mkdir -p "$root" "$2/upper" "$2/work"
mount -t overlay overlay -o "redirect_dir=on,lowerdir=$3,upperdir=$2/upper,workdir=$2/work" "$root"
mount -t proc proc "$root/proc"
for folder in dev run tmp; do mount -t tmpfs tmpfs "$root/$folder"; done
cp -a /dev/null /dev/zero /dev/random /dev/urandom "$root/dev"
ln -s /proc/self/fd "$root/dev/fd"
install -d -m 1777 "$root/dev/shm" "$root/run/lock" "$root/run/bench"
mount --bind "$4" "$root/run/bench"
if [ "$is_new" ]; then
    systemctl --quiet --root="$root" disable postgresql mariadb
    echo 127.0.0.1 localhost >"$root/etc/hosts"
    : >"$root/etc/resolv.conf"
fi
hostname "$1"
ip link set lo up
exec chroot "$root" sh -c 'echo up; cat; exit'
