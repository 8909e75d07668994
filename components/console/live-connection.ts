import { io } from "socket.io-client";
import { Mutex } from "@/common/mutex";
import { aged, consoleStore, type LiveMessage, received } from "@/components/console/console-store";

/** A session in which somebody does something does not end for want of use. */
const PRESENT_EVERY_MS = 60_000;

const REPLACED_WITHIN_MS = 1000;
const RETRY_MS = 2000;

/** Keeps the store fed from the console's websocket until the returned function is called. `refused`: no session any more. */
export function openLiveConnection(refused: () => void): () => void {
  const socket = io({
    path: "/live",
    transports: ["websocket"],
    auth: { compact: typeof DecompressionStream !== "undefined" },
    reconnectionDelay: 300,
    reconnectionDelayMax: 2000,
  });
  const apply = (message: LiveMessage, at: number) => {
    const { view, resync } = received(consoleStore.get(), message, at);
    consoleStore.set(view);
    if (resync) socket.emit("resync", {});
  };
  // Unpacking is asynchronous, and later messages must wait for it.
  const applying = new Mutex();
  const take = (message: LiveMessage | Promise<LiveMessage>) => {
    const at = Date.now();
    applying.run(async () => apply(await message, at)).catch(reportError);
  };
  // Their forms are the console's own, and the schemas would be a quarter of the first page's scripts.
  socket.on("snapshot", (message) => take({ kind: "snapshot", ...message }));
  socket.on("patch", (message) => take({ kind: "patch", ...message }));
  socket.on("pulse", (message) => take({ kind: "pulse", ...message }));
  socket.on("packed", ({ gzip, ...rest }) => take(unpack(gzip).then((message) => ({ ...message, ...rest }))));
  const isStranger = async () => (await fetch("/api/v1/session").catch(() => null))?.status === 401;
  const ask = async () => {
    // A refused handshake does not say why: the session's endpoint does.
    if (!(await isStranger())) return;
    // Where a second factor is set another session takes its place, and the answer that brings it may still be under way.
    await new Promise((resolve) => setTimeout(resolve, REPLACED_WITHIN_MS));
    if (await isStranger()) refused();
  };
  addEventListener("understudy:signed-out", ask);
  let retry: ReturnType<typeof setTimeout> | undefined;
  socket.on("connect_error", () => {
    void ask();
    // socket.io gives up if the console refuses after the handshake, as it does while its database is slow.
    if (!socket.active) retry = setTimeout(() => socket.connect(), RETRY_MS);
  });
  socket.on("disconnect", (reason) => {
    if (reason === "io server disconnect") {
      void ask();
      socket.connect();
    }
  });
  let present = 0;
  const use = () => {
    if (Date.now() - present < PRESENT_EVERY_MS) return;
    present = Date.now();
    socket.emit("present", {});
  };
  for (const event of ["pointerdown", "keydown"]) addEventListener(event, use);
  const timer = setInterval(() => consoleStore.set(aged(consoleStore.get(), Date.now())), 250);
  const refresh = () => socket.emit("resync", {});
  addEventListener("understudy:resync", refresh);
  return () => {
    clearInterval(timer);
    clearTimeout(retry);
    removeEventListener("understudy:resync", refresh);
    removeEventListener("understudy:signed-out", ask);
    for (const event of ["pointerdown", "keydown"]) removeEventListener(event, use);
    socket.close();
  };
}

const unpack = (gzip: ArrayBuffer): Promise<object> =>
  new Response(new Response(gzip).body?.pipeThrough(new DecompressionStream("gzip"))).json();

/** Asks for a fresh snapshot (F5). */
export function resync(): void {
  dispatchEvent(new Event("understudy:resync"));
}
