import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { type AddressInfo, createServer as createTcpServer } from "node:net";
import tls from "node:tls";
import { inspect } from "node:util";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { makeAuthority, makeServerCertificate } from "@/server/identity/certificates";
import { outgoingFetch } from "@/server/outgoing/outgoing-fetch";
import { LoopbackProxy } from "@/server/outgoing/testing/loopback-proxy";

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}
const echo = (request: IncomingMessage, response: ServerResponse) => request.pipe(response);

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe("a request through the proxy", { timeout: 30_000 }, () => {
  let proxy: LoopbackProxy;
  beforeEach(async () => {
    proxy = await LoopbackProxy.start();
  });
  afterEach(() => proxy.close());

  it("is forwarded with its bytes unchanged, if it is plain HTTP", async () => {
    const url = `http://chat.test:${await portOf(createServer(echo))}/hook?key=1`;
    const body = randomBytes(200_000);
    const answer = await outgoingFetch(proxy.settings)(url, { method: "PUT", body });
    expect(body.equals(Buffer.from(await answer.arrayBuffer()))).toBe(true);
    expect(proxy.asked).toEqual([`PUT ${url}`]);
  });

  it("goes through a tunnel if it is HTTPS, and the service's certificate is checked", async () => {
    const authority = await makeAuthority();
    const server = await makeServerCertificate(authority, ["chat.test"]);
    const port = await portOf(createTlsServer({ key: server.keyPem, cert: server.certificatePem }, echo));
    const post = (host: string) =>
      outgoingFetch(proxy.settings)(`https://${host}:${port}/secret`, { method: "POST", body: "hello" });
    await expect(post("chat.test")).rejects.toThrow(/through the proxy .*certificate/);

    const { createSecureContext } = tls;
    vi.spyOn(tls, "createSecureContext").mockImplementation((options) =>
      createSecureContext({ ...options, ca: authority.certificatePem }),
    );
    expect(await (await post("chat.test")).text()).toBe("hello");
    expect(proxy.asked.at(-1)).toBe(`CONNECT chat.test:${port}`);
    await expect(post("other.test")).rejects.toThrow(/does not match certificate/);
    await expect(post("192.0.2.1")).rejects.toThrow(/does not match certificate/);
  });

  it.each(["http", "https"])("names the proxy but not its password when it fails: %s", async (scheme) => {
    const url = `${scheme}://chat.test:${await portOf(createServer(echo))}/`;
    const failure = async (settings = proxy.settings) => {
      const error = await outgoingFetch(settings)(url).catch((thrown) => thrown);
      expect(inspect(error, { depth: 9 })).not.toContain("planted-");
      return error.message;
    };
    const failed = `no connection to chat.test through the proxy ${proxy.host}`;
    expect(await failure({ url: `http://console:planted-wrong@${proxy.host}`, exceptions: [] })).toBe(
      `${failed}: the proxy answered HTTP 407`,
    );
    proxy.refusal = 403;
    expect(await failure()).toBe(`${failed}: the proxy answered HTTP 403`);
    await proxy.close();
    expect(await failure()).toBe(`${failed}: connect ECONNREFUSED ${proxy.host}`);
  });

  it("closes its connection to a proxy that never answers", async () => {
    const silent = createTcpServer();
    await once(silent.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void silent.close());
    const settings = { url: `http://127.0.0.1:${(silent.address() as AddressInfo).port}`, exceptions: [] };
    const deadline = new AbortController();
    const asked = outgoingFetch(settings)("https://chat.test/", { signal: deadline.signal });
    const [socket] = await once(silent, "connection");
    await once(socket, "data");
    deadline.abort(new Error("too late"));
    await expect(asked).rejects.toThrow(/through the proxy .*: too late/);
    await once(socket, "close");
  });
});

describe("a slow transfer", { timeout: 30_000 }, () => {
  const MIB = 1024 * 1024;
  const direct = outgoingFetch(null);
  beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));

  it("may send for longer than the limit for stalls", async () => {
    const server = createServer(async (request, response) => {
      for await (const piece of request) vi.advanceTimersByTime((piece.length / MIB) * 3000);
      response.end("stored");
    });
    const body = Buffer.alloc(64 * MIB);
    const answer = await direct(`http://127.0.0.1:${await portOf(server)}/`, { method: "PUT", body });
    expect(await answer.text()).toBe("stored");
  });

  it("may receive for as long as data comes, and fails when it stalls", async () => {
    const server = createServer();
    const asked = direct(`http://127.0.0.1:${await portOf(server)}/`);
    const [, response] = await once(server, "request");
    response.flushHeaders();
    const reader = (await asked).body?.getReader();
    for (let piece = 0; piece < 5; piece++) {
      response.write("x");
      expect((await reader?.read())?.value).toHaveLength(1);
      vi.advanceTimersByTime(100_000);
    }
    vi.advanceTimersByTime(20_000);
    await expect(reader?.read()).rejects.toThrow("no data for 120 s");
  });
});
