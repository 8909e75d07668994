import type { AddressInfo } from "node:net";
import { SMTPServer, type SMTPServerOptions } from "smtp-server";

export interface ReceivedMail {
  from: string;
  to: string[];
  /** Whether the connection was encrypted by then. */
  secure: boolean;
  user: string | null;
  /** As it came, headers first. */
  source: string;
}

/** The target of a channel that sends to a receiver on this port, without encryption and sign-in. */
export function mailTarget(port: number, changes: object = {}) {
  const people = { from: "cluster@example.com", to: ["ops@example.com"] };
  const settings = { host: "127.0.0.1", port, security: "none", ...people, ...changes };
  return { kind: "email" as const, settings, secrets: {} };
}

/** A real SMTP server on loopback that keeps the mails it is sent. */
export class MailReceiver {
  readonly received: ReceivedMail[] = [];

  private constructor(private readonly server: SMTPServer) {}

  /** @param options those of smtp-server. @param login whom it lets send; without it, anybody */
  static async start(
    options: SMTPServerOptions = {},
    login?: { user: string; password: string },
  ): Promise<MailReceiver> {
    const server: SMTPServer = new SMTPServer({
      authOptional: login === undefined,
      ...options,
      onAuth: ({ username, password }, _session, done) =>
        username === login?.user && password === login?.password
          ? done(null, { user: username })
          : done(new Error("Wrong user or password")),
      async onData(stream, session, done) {
        const parts: Buffer[] = [];
        for await (const part of stream) parts.push(part as Buffer);
        const { mailFrom, rcptTo } = session.envelope;
        receiver.received.push({
          from: mailFrom ? mailFrom.address : "",
          to: rcptTo.map(({ address }) => address),
          secure: session.secure,
          user: session.user ?? null,
          source: Buffer.concat(parts).toString("utf8"),
        });
        done();
      },
    });
    const receiver = new MailReceiver(server);
    server.on("error", () => undefined);
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    return receiver;
  }

  get port(): number {
    return (this.server.server.address() as AddressInfo).port;
  }

  close(): Promise<void> {
    return new Promise((resolve) => this.server.close(resolve));
  }
}
