import type { LabHost } from "@/lab/lab";

/** Overwrites the first 32 MiB of a file with synchronous writes for some seconds, and prints writes per second. */
const WRITER = `
import mmap, os, sys, time
size, seconds = int(sys.argv[2]), float(sys.argv[3])
file, block = os.open(sys.argv[1], os.O_WRONLY | os.O_DIRECT | os.O_DSYNC), mmap.mmap(-1, size)
began, count = time.monotonic(), 0
while time.monotonic() - began < seconds:
    os.pwrite(file, block, count * size % (32 << 20))
    count += 1
print(count / (time.monotonic() - began))
`;

export interface WriteRates {
  smallPerSecond: number;
  mibPerSecond: number;
}

/** Allocates the file's blocks, so that all rounds only overwrite. */
export async function prepareWrites(host: LabHost, folder: string): Promise<void> {
  await host.run([
    "dd",
    "if=/dev/zero",
    `of=${folder}/bench`,
    "bs=1M",
    "count=32",
    "oflag=direct",
    "conv=fsync",
  ]);
}

/** Writes blocks of 4 KiB and then of 1 MiB, each for `seconds`. */
export async function measureWrites(host: LabHost, folder: string, seconds: number): Promise<WriteRates> {
  const rate = async (bytes: number) =>
    Number(await host.run(["python3", "-c", WRITER, `${folder}/bench`, `${bytes}`, `${seconds}`]));
  return { smallPerSecond: await rate(4096), mibPerSecond: await rate(1024 ** 2) };
}
