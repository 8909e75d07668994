#!/bin/sh
# make-guest.sh ADDRESS: prepares a lab host for a small virtual machine on the spare network.
# Its web page shows the id of its current boot. /cgi-bin/disk shows the first sector of its disk; a query is written there.
# lun.xml defines it with a shared disk as its own, image.xml with an image file in /srv/images.
set -e
mkdir -p /srv/guest/root/bin /srv/guest/root/proc /srv/guest/root/cgi-bin /srv/images
truncate --size=8M /srv/images/guest.img
cd /srv/guest
dpkg-deb --extract /opt/packages/linux-image-[0-9]*.deb kernel
cp kernel/boot/vmlinuz-* vmlinuz
find kernel \( -name 'virtio*.ko*' -o -name '*failover.ko*' -o -name 'button.ko*' -o -name 'evdev.ko*' \) -exec cp {} root \;
rm -r kernel
cp /bin/busybox root/bin
cat >root/init <<END
#!/bin/busybox sh
/bin/busybox mount -t proc proc /proc
/bin/busybox --install /bin
mount -t devtmpfs dev /dev
for module in virtio_ring virtio virtio_pci_legacy_dev virtio_pci_modern_dev virtio_pci failover net_failover virtio_net virtio_blk button evdev
do insmod /\$module.ko*; done
ip address add $1/24 dev eth0
ip link set eth0 up
cat /proc/sys/kernel/random/boot_id >/index.html
httpd -h /
# Waits for the power button.
dd if=/dev/input/event0 of=/dev/null bs=24 count=1
poweroff -f
END
cat >root/cgi-bin/disk <<'END'
#!/bin/sh
[ -z "$QUERY_STRING" ] || printf %s "$QUERY_STRING" | dd of=/dev/vda bs=512 conv=sync,fsync
printf 'Content-Type: text/plain\r\n\r\n'
# The kernel drops its cache of a device at the last close, so this reads the disk.
head -c 512 /dev/vda | tr -d '\0'
END
chmod +x root/init root/cgi-bin/disk
(cd root && find . | busybox cpio -o -H newc) >initrd

define() {
  cat <<END
<domain type="qemu">
  <name>guest</name>
  <uuid>6f6f4a62-6a0c-4f0f-8b35-4f9a4b1f0099</uuid>
  <memory unit="MiB">192</memory>
  <os><type>hvm</type><kernel>/srv/guest/vmlinuz</kernel><initrd>/srv/guest/initrd</initrd><cmdline>quiet console=ttyS0 i8042.nokbd i8042.noaux</cmdline></os>
  <features><acpi/></features>
  <devices>
    <disk type="$1"><driver name="qemu" type="raw" cache="none"/><source $2/><target dev="vda" bus="virtio"/></disk>
    <interface type="bridge"><source bridge="guests"/><mac address="52:54:00:00:00:99"/><model type="virtio"/></interface>
    <serial type="file"><source path="/srv/guest/console.log"/></serial>
  </devices>
</domain>
END
}
define block 'dev="/dev/shared1"' >lun.xml
define file 'file="/srv/images/guest.img"' >image.xml

# Lab hosts share one machine, so libvirt needs an identity for each, and cannot confine its guests.
echo 'host_uuid_source = "machine-id"' >>/etc/libvirt/libvirtd.conf
printf '%s\n' 'security_driver = "none"' 'namespaces = []' 'cgroup_controllers = []' 'remember_owner = 0' >>/etc/libvirt/qemu.conf

own=$(ip -brief -4 address show eth2 | awk '{ print $3 }')
cat >/etc/systemd/system/guest-network.service <<END
[Unit]
Before=pacemaker.service
[Service]
Type=oneshot
ExecStart=mkdir -p /dev/net
ExecStart=-mknod -m 666 /dev/net/tun c 10 200
ExecStart=ip link add guests up type bridge
ExecStart=ip address flush eth2
ExecStart=ip link set eth2 master guests
ExecStart=ip address add $own dev guests
[Install]
WantedBy=multi-user.target
END
systemctl enable --now guest-network
systemctl restart libvirtd
