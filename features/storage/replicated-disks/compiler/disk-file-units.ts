import { MADE_HERE } from "@/features/storage/replicated-disks/compiler/drbd-file";
import { FILE_DEVICES } from "@/features/storage/replicated-disks/model/space-names";
import { REFILL_RESERVE_BYTES } from "@/features/storage/replicated-disks/model/space-rules";

/** Not in the agent's package, like the units: a disk must keep working after the agent is removed. */
export const ATTACH_FILE = "/etc/drbd.d/understudy-attach-file";

export const attachScript = `${MADE_HERE} Makes a file a block device, and keeps it allocated. It can be repeated.
set -eu
file=$1 device=$2 sector=$3
size=$(stat --format=%s "$file")
loop=$(losetup --noheadings --output NAME --associated "$file" | head -n 1)
if [ -z "$loop" ] && grep -qsxF "$file (deleted)" /sys/block/loop*/loop/backing_file; then
  echo "$file was replaced while it was attached." >&2
  exit 1
fi
[ -n "$loop" ] || loop=$(losetup --find --show --direct-io=on --sector-size "$sector" "$file")
# A discard would punch a hole into the file.
discard=/sys/block/\${loop#/dev/}/queue/discard_max_bytes
[ "$(cat "$discard")" = 0 ] || echo 0 >"$discard"
mkdir -p ${FILE_DEVICES}
[ "$(readlink "$device")" = "$loop" ] || ln -sfn "$loop" "$device"
# So does a request to write zeroes, which cannot be switched off.
missing=$((size - $(stat --format='%b * %B' "$file")))
free=$(($(stat --file-system --format='%a * %S' "$file")))
if [ "$missing" -gt 0 ] && [ $((free - missing)) -ge ${REFILL_RESERVE_BYTES} ]; then
  fallocate --keep-size --length "$size" "$file"
fi
`;

/** It does not detach the file: DRBD may use it for as long as the server runs. */
export const attachService = (file: string, device: string, sectorBytes: number): string => `${MADE_HERE}
[Unit]
Description=Provides ${device}
RequiresMountsFor=${file}
Before=pacemaker.service
StartLimitIntervalSec=0

[Service]
Type=oneshot
ExecStart=/bin/sh ${ATTACH_FILE} ${file} ${device} ${sectorBytes}
TimeoutStartSec=120
SyslogLevel=warning
LogLevelMax=notice

[Install]
WantedBy=multi-user.target pacemaker.service
`;

export const fileInService = (unit: string): string | null =>
  /^RequiresMountsFor=(.+)$/m.exec(unit)?.[1] ?? null;

export const refillTimer = `${MADE_HERE}
[Unit]
Description=Keeps the file of a replicated disk allocated

[Timer]
OnActiveSec=60
OnUnitInactiveSec=60
AccuracySec=5

[Install]
WantedBy=timers.target
`;
