import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { Server } from "socket.io";
import { expect, it, onTestFinished, vi } from "vitest";
import { openLiveConnection } from "@/components/console/live-connection";

const page = vi.hoisted(() => ({ origin: "" }));
// A browser takes the address from its page.
vi.mock("socket.io-client", async (original) => {
  const { io } = await original<typeof import("socket.io-client")>();
  return { io: (options: object) => io(page.origin, options) };
});

it("a page connects again after the console has refused it for a moment", async () => {
  const http = createServer();
  const server = new Server(http, { path: "/live" });
  let attempts = 0;
  server.use((_socket, proceed) => proceed(attempts++ === 0 ? new Error("database.down") : undefined));
  await once(http.listen(0, "127.0.0.1"), "listening");
  page.origin = `http://127.0.0.1:${(http.address() as AddressInfo).port}`;
  for (const name of ["addEventListener", "removeEventListener"]) vi.stubGlobal(name, () => {});
  const close = openLiveConnection(() => {});
  onTestFinished(async () => {
    close();
    await server.close();
    vi.unstubAllGlobals();
  });
  await vi.waitFor(() => expect(server.sockets.sockets.size).toBe(1), { timeout: 15_000 });
  expect(attempts).toBe(2);
}, 20_000);
