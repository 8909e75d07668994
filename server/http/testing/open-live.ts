import { io } from "socket.io-client";

/** A browser's live socket. It does not reconnect. */
export const openLive = (url: string, extraHeaders: Record<string, string>, ca?: string) =>
  io(url, {
    path: "/live",
    extraHeaders,
    ca,
    transports: ["websocket"],
    reconnection: false,
    forceNew: true,
  });
