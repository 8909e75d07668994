import { spawn } from "node:child_process";

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** `npm start`: builds what is missing or older than its sources, then runs the console until it is ended. */
const run = (command: string, args: string[], environment: NodeJS.ProcessEnv) =>
  new Promise<number>((resolve) => {
    const child = spawn(command, args, { env: environment, stdio: "inherit" });
    const pass = (signal: NodeJS.Signals) => child.kill(signal);
    for (const signal of signals) process.on(signal, pass);
    child.once("error", () => resolve(1));
    child.once("exit", (code) => {
      for (const signal of signals) process.off(signal, pass);
      resolve(code ?? 1);
    });
  });

const built = await run("npm", ["run", "--silent", "build"], process.env);
if (built !== 0) process.exit(built);
process.exit(await run(process.execPath, ["dist/server.mjs"], { ...process.env, NODE_ENV: "production" }));
