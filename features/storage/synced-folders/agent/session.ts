import { createInterface } from "node:readline";
import { z } from "zod";
import { startCommand } from "@/agent/run-command";

const KEEP_ALIVE_MS = 30_000;
const replySchema = z.object({ result: z.unknown().optional(), error: z.string().optional() });

/** A running `ocf-lib/folder_session.py`. It saves the start of a program for each request. */
export class Session {
  isOpen = true;
  readonly #child;
  readonly #keepAlive;
  readonly #waiting: ((line: string | null) => void)[] = [];
  #stderr = "";

  constructor([program, args]: [string, string[]], onChange?: () => void) {
    this.#child = startCommand(program, args);
    const { stdin, stdout, stderr } = this.#child;
    this.#keepAlive = setInterval(() => stdin.write("\n"), KEEP_ALIVE_MS);
    this.#child.on("error", () => this.close()).on("close", () => this.close());
    stdin.on("error", () => this.close());
    stderr.setEncoding("utf8").on("data", (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-300);
    });
    createInterface(stdout).on("line", (line) => {
      if (line === "") onChange?.();
      // An older agent starts Unison's server instead.
      else if (!line.startsWith("{")) this.close();
      else this.#waiting.shift()?.(line);
    });
  }

  async ask(requestLine: string): Promise<unknown> {
    const line = await new Promise<string | null>((resolve) => {
      if (!this.isOpen) return resolve(null);
      this.#waiting.push(resolve);
      this.#child.stdin.write(requestLine);
    });
    if (line === null) throw new Error(this.#stderr.trim() || "The connection was closed.");
    const { result, error } = replySchema.parse(JSON.parse(line));
    if (error) throw new Error(error);
    return result;
  }

  close(): void {
    this.isOpen = false;
    clearInterval(this.#keepAlive);
    this.#child.stdin.destroy();
    for (const resolve of this.#waiting.splice(0)) resolve(null);
  }
}
