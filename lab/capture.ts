import { spawn } from "node:child_process";
import { once } from "node:events";
import type { LabHost } from "@/lab/lab";
import { cableOf, type NetworkName } from "@/lab/layout";

/** Counts until its input ends. Protocol 3 is ETH_P_ALL. */
const COUNTER = `
import select, socket, sys
frames = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
frames.bind((sys.argv[1], 0))
print(file=sys.stderr, flush=True)
size = found = 0
while frames in select.select([frames, sys.stdin], [], [])[0]:
    frame = frames.recv(1 << 17)
    size += len(frame)
    found += sys.argv[2].encode() in frame
print(size, found)
`;

/** Watches a host's cable during `work`. `found`: the frames that contain the text. */
export async function capture(
  lab: { index: number },
  { host, network, text }: { host: LabHost; network: NetworkName; text: string },
  work: () => Promise<unknown>,
): Promise<{ bytes: number; found: number }> {
  const counter = spawn("python3", ["-c", COUNTER, cableOf(lab.index, network, host.name), text]);
  await once(counter.stderr, "data");
  await work().finally(() => counter.stdin.end());
  const [bytes = Number.NaN, found = Number.NaN] = (await counter.stdout.toArray())
    .join("")
    .split(" ")
    .map(Number);
  return { bytes, found };
}
