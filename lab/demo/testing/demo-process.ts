import { type ChildProcess, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { tryCommand } from "@/lab/run-command";
import { until } from "@/lab/stand/until";

/** `npm run demo` as a person runs it, with its output read as a person reads it. */
export class Demo {
  output = "";
  readonly #child: ChildProcess;
  readonly ended: Promise<number | null>;

  constructor({ prefix = [] as string[], options = [] as string[] } = {}) {
    const [program = "", ...args] = [...prefix, process.execPath, "lab/set-up.mjs", "lab/demo/demo.ts"];
    this.#child = spawn(program, [...args, ...options], {
      stdio: ["ignore", "pipe", "pipe"],
      detached: true,
    });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.setEncoding("utf8").on("data", (text: string) => {
        this.output += text;
      });
    }
    this.ended = new Promise((resolve) => this.#child.once("exit", resolve));
    all.push(this);
  }

  says(text: string, seconds: number): Promise<true> {
    return until(
      () => `the demo says ${text}; it said ${this.output.slice(-600)}`,
      seconds,
      async () => this.output.includes(text),
    );
  }

  /** To the whole process group, as a terminal's Ctrl-C. */
  signal(signal: NodeJS.Signals): void {
    try {
      process.kill(-(this.#child.pid ?? 0), signal);
    } catch {
      // ended already
    }
  }
}
const all: Demo[] = [];

export async function endDemos(): Promise<void> {
  for (const demo of all.splice(0)) {
    demo.signal("SIGINT");
    await demo.ended;
  }
}

/** Everything of a demo that could be left on this machine. */
export async function remains(): Promise<string[]> {
  const said = async (argv: string[]) => (await tryCommand(argv)).stdout.split("\n");
  const mounts = (await readFile("/proc/mounts", "utf8")).split("\n");
  const links = await said(["ip", "-brief", "link"]);
  const namespaces = await said(["ip", "netns", "list"]);
  const labs = await said([process.execPath, "--import", "tsx", "lab/cli.ts", "list"]);
  const demo = labs.find((line) => line.startsWith("demo "));
  const index = demo ? /10\.77\.(\d+)\.1/.exec(demo)?.[1] : null;
  return [
    ...(demo ? [demo] : []),
    ...mounts.filter((line) => line.includes("/run/understudy-lab/demo")),
    ...[...links, ...namespaces].filter((line) => index && line.startsWith(`usl${index}`)),
    ...(existsSync("data/demo.lock") ? ["data/demo.lock"] : []),
    ...(existsSync("data/demo") ? ["data/demo"] : []),
  ];
}
