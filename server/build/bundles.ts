import { type BuildOptions, build } from "esbuild";

const options: BuildOptions = {
  bundle: true,
  platform: "node",
  target: "node20",
  tsconfig: "tsconfig.json",
  logLevel: "warning",
};

/** Loaded from node_modules: they have native parts or read their own files, or few consoles need them. */
export const external = [
  "next",
  "@node-rs/argon2",
  "@prisma/client",
  "nodemailer",
  "pg",
  "pg-copy-streams",
  "pino",
  "socket.io",
];

/** By the name of the built file, which `files` in package.json must list. */
export const consolePrograms = {
  server: "server/start/main.ts",
  commands: "server/commands/program.ts",
  drift: "server/clusters/drift-worker.ts",
  "drill-probe": "features/drills/server/probe-worker.ts",
};

/** The console's programs. Other packages are bundled, because loading their many modules costs seconds and memory. */
export const bundleConsole = (outdir: string) =>
  build({
    ...options,
    entryPoints: consolePrograms,
    outdir,
    outExtension: { ".js": ".mjs" },
    format: "esm",
    external,
    // Bundled CommonJS packages call `require`. A worker that is started from a data URL has no file name.
    banner: {
      js: 'const require = process.getBuiltinModule("node:module").createRequire(import.meta.filename ?? "/");',
    },
    // Node keeps the source in memory, with two bytes for each character if a comment is not ASCII.
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: 200,
    legalComments: "none",
    sourcesContent: false,
    sourcemap: true,
  });

/** The command line as a single file. */
export const bundleCommandLine = (outdir: string) =>
  build({
    ...options,
    entryPoints: { understudy: "cli/main.ts" },
    outdir,
    outExtension: { ".js": ".cjs" },
    format: "cjs",
  });
