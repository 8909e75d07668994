"""For lab hosts. `hold` keeps memory scarce; `write` writes to the replicated disk and reads it back."""

import itertools
import json
import mmap
import os
import sys
import time

MIB = 1024 * 1024
LEFT_MIB = 20
BURST_MIB = 24
SLOTS = 32


def available_mib() -> int:
    with open("/proc/meminfo") as lines:
        return next(int(line.split()[1]) for line in lines if line.startswith("MemAvailable")) // 1024


def take(mib: int) -> mmap.mmap:
    return mmap.mmap(-1, mib * MIB, flags=mmap.MAP_PRIVATE | mmap.MAP_POPULATE)


def hold() -> None:
    """Also dirties the file system below the disk's file, so that reclaim has to wait for it."""
    held: list[mmap.mmap] = []
    block = os.urandom(MIB)
    while True:
        while available_mib() > LEFT_MIB:
            held.append(take(1))
        while held and available_mib() < LEFT_MIB // 2:
            held.pop().close()
        with open("/var/tmp/pressure", "wb", buffering=0) as file:
            for _ in range(LEFT_MIB // 2):
                file.write(block)
        take(LEFT_MIB // 2).close()
        time.sleep(2)


def write() -> None:
    """Each burst goes through the page cache, and is larger than the memory that is left."""
    longest = 0.0
    for burst in itertools.count():
        with open("/run/pressure.new", "w") as file:
            print(json.dumps({"at": time.monotonic(), "bursts": burst, "longestSeconds": longest}), file=file)
        os.rename("/run/pressure.new", "/run/pressure")
        block = os.urandom(MIB)
        began = time.monotonic()
        with open(f"/srv/data/{burst % SLOTS}", "w+b") as data:
            for _ in range(BURST_MIB):
                data.write(block)
            data.flush()
            os.fsync(data.fileno())
            longest = max(longest, round(time.monotonic() - began, 1))
            os.posix_fadvise(data.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
            if os.pread(data.fileno(), MIB, burst % BURST_MIB * MIB) != block:
                sys.exit("read other data than was written")
        with open("/srv/data/log", "ab", buffering=0) as log:
            for _ in range(20):
                began = time.monotonic()
                log.write(block[:512])
                os.fsync(log.fileno())
                longest = max(longest, round(time.monotonic() - began, 1))
                time.sleep(0.4)


{"hold": hold, "write": write}[sys.argv[1]]()
