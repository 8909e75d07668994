import { createServer } from "node:http";
import { connect } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { answerClientError } from "@/server/http/client-error";
import { portOf } from "@/server/start/ports";

const limits = { headersTimeout: 100, requestTimeout: 100, connectionsCheckingInterval: 20 };
const server = createServer(limits, (_, response) => response.end()).on("clientError", answerClientError);
beforeAll(() => new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve)));
afterAll(() => void server.close());

/** What the server says to a client that sends this and then waits. */
const answerTo = (sent: string) =>
  new Promise<string>((resolve, reject) => {
    const socket = connect(portOf(server), "127.0.0.1", () => socket.write(sent));
    let heard = "";
    socket.setEncoding("utf8").on("data", (text) => {
      heard += text;
    });
    socket.once("end", () => resolve(heard)).once("error", reject);
  });

test("a connection that sent nothing in time gets 408, after which a browser repeats what it was about to send", async () => {
  expect(await answerTo("")).toMatch(/^HTTP\/1\.1 408 /);
  expect(await answerTo("GET / HTTP/1.1\r\nHost: a")).toMatch(/^HTTP\/1\.1 408 /);
});

test("what is no HTTP gets 400", async () => {
  expect(await answerTo("\u0016\u0003\u0001 hello\r\n\r\n")).toMatch(/^HTTP\/1\.1 400 /);
});
