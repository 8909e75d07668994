import { connect } from "node:net";
import { until } from "@/lab/stand/until";

/** Connects ten times a second. The result ends that, and returns the longest time without a connection. */
export async function watchOutage(host: string, port: number): Promise<() => number> {
  const connectedAt: number[] = [];
  const timer = setInterval(() => {
    const socket = connect({ host, port, timeout: 500 }, () => {
      connectedAt.push(performance.now());
      socket.destroy();
    });
    socket.on("timeout", () => socket.destroy()).on("error", () => {});
  }, 100).unref();
  await until("the client connects", 30, async () => connectedAt.length > 0);
  return () => {
    clearInterval(timer);
    return Math.max(...connectedAt.slice(1).map((at, index) => at - (connectedAt[index] ?? at)));
  };
}
