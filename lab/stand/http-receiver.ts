import { createServer, type IncomingHttpHeaders, type Server } from "node:http";
import type { AddressInfo } from "node:net";

export interface ReceivedRequest {
  method: string;
  /** With its query. */
  path: string;
  headers: IncomingHttpHeaders;
  body: string;
}

/** A service on loopback that keeps what it is sent, and answers as it is made to. */
export class HttpReceiver {
  readonly received: ReceivedRequest[] = [];
  answer: { status: number; headers?: Record<string, string>; body: string } = { status: 200, body: "ok" };
  /** Replaces `answer`, for answers that depend on the request. */
  answerTo: ((request: ReceivedRequest) => HttpReceiver["answer"]) | null = null;

  private constructor(private readonly server: Server) {}

  /** @param port the one it had before, to be there again */
  static async start(port = 0): Promise<HttpReceiver> {
    const server = createServer();
    const receiver = new HttpReceiver(server);
    server.on("request", async (request, response) => {
      const parts: Buffer[] = [];
      for await (const part of request) parts.push(part);
      const { method = "", url: path = "", headers } = request;
      const received = { method, path, headers, body: Buffer.concat(parts).toString("utf8") };
      receiver.received.push(received);
      const { status, headers: own, body } = receiver.answerTo?.(received) ?? receiver.answer;
      response.writeHead(status, own).end(body);
    });
    await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
    return receiver;
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}`;
  }

  async close(): Promise<void> {
    this.server.closeAllConnections();
    await new Promise((resolve) => this.server.close(resolve));
  }
}
