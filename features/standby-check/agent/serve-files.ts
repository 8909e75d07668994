import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer } from "node:https";
import { json } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import type { TLSSocket } from "node:tls";
import { z } from "zod";
import { log } from "@/agent/log";
import { startCommand } from "@/agent/run-command";
import { readRecipe } from "@/features/standby-check/agent/containers/recipe";
import { FileReader } from "@/features/standby-check/agent/file-reader";
import { nameList, packArguments } from "@/features/standby-check/agent/tar";
import { tlsOptions } from "@/features/standby-check/agent/tls-options";
import { selectFiles } from "@/features/standby-check/model/scope";
import { COPY_PORT, type Transfer } from "@/features/standby-check/protocol-tasks";

const questionSchema = z.discriminatedUnion("ask", [
  z.strictObject({ ask: z.enum(["ping", "list"]) }),
  z.strictObject({ ask: z.literal("files"), paths: z.array(z.string()) }),
  z.strictObject({ ask: z.literal("image"), id: z.string() }),
  z.strictObject({ ask: z.literal("container"), index: z.number() }),
]);
export type Question = z.infer<typeof questionSchema>;

/** Answers one standby, until that has asked nothing for `idleMs`. It only reads. */
export async function serveFiles(transfer: Transfer, idleMs: number): Promise<void> {
  const answer = answerer(transfer);
  const options = { ...(await tlsOptions()), requestCert: true };
  let askedAt = performance.now();
  const servers = [...new Set(transfer.routes.map(({ owner }) => owner))].map((address) =>
    createServer(options, (request, response) => {
      if ((request.socket as TLSSocket).getPeerCertificate().fingerprint256 !== transfer.peer)
        return void request.socket.destroy();
      askedAt = performance.now();
      answer(request, response).catch((err) => {
        log.error({ err }, "the standby's request failed");
        response.destroy();
      });
    })
      .on("error", (err) => log.error({ err, address }, "cannot listen"))
      .listen(COPY_PORT, address),
  );
  while (performance.now() < askedAt + idleMs) await pause(askedAt + idleMs - performance.now());
  for (const server of servers) server.close().closeAllConnections();
}

function answerer(transfer: Transfer) {
  const selection = selectFiles(transfer);
  let listed = new Set<string>();
  return async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const question = questionSchema.parse(await json(request));
    if (question.ask === "list") {
      const reader = new FileReader(selection);
      const [parents, entries] = [await reader.parents(), await reader.trees(selection.roots)];
      listed = new Set([...parents, ...entries].map(({ path }) => path));
      response.write(JSON.stringify({ parents, entries }));
    } else if (question.ask === "files") {
      if (!question.paths.every((path) => listed.has(path))) throw new Error("a path is not offered");
      await sendOutput(response, "tar", packArguments("-"), nameList(question.paths));
    } else if (question.ask === "image") {
      const image = transfer.needs.images.find(({ id }) => id === question.id);
      if (!image) throw new Error("the image is not offered");
      await sendOutput(response, image.engine, ["save", image.id]);
    } else if (question.ask === "container") {
      const needed = transfer.needs.containers?.[question.index];
      if (!needed) throw new Error("the container is not offered");
      response.write(JSON.stringify(await readRecipe(needed)));
    }
    response.end();
  };
}

async function sendOutput(
  response: ServerResponse,
  program: string,
  args: string[],
  input = "",
): Promise<void> {
  const child = startCommand(program, args);
  response.once("close", () => child.kill());
  child.stdin.on("error", () => undefined).end(input);
  child.stderr.on("data", (text) => log.warn({ program }, String(text)));
  child.stdout.pipe(response, { end: false });
  const [exitCode] = await once(child, "close");
  if (exitCode !== 0) throw new Error(`${program} ended with ${exitCode}`);
}
