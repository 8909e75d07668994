import { existsSync, readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { LINKS_MAX } from "@/compiler/corosync-conf/links";

/** From | To | Port | For. A comment at the end of a row names its source files. */
const rows = readFileSync("docs/reference/ports.md", "utf8")
  .split("\n")
  .filter((line) => line.startsWith("| ") && !line.startsWith("| From"))
  .map((line) => {
    const [, , port = ""] = line.slice(2, -2).split(" | ");
    const [, comment = ""] = /<!-- (.+) -->/.exec(line) ?? [];
    return { port, numbers: port.match(/\d+/g) ?? [], sources: comment.match(/(?<=`)[\w./-]+(?=`)/g) ?? [] };
  });

const isProduct = (path: string) =>
  /(\.tsx?|\.py|\/(ocf|ocf-lib|sbin)\/[a-z-]+)$/.test(path) &&
  !/\.(test|e2e|bench)\.|\/(testing|generated)\/|\/sample-/.test(path);
const files = ["agent", "common", "compiler", "features", "protocol", "server"]
  .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
  .filter((entry) => entry.isFile())
  .map(({ parentPath, name }) => `${parentPath}/${name}`)
  .filter(isProduct)
  .map((path) => ({ path, text: readFileSync(path, "utf8") }));

/** Defaults in code, and ports that texts tell people to open. */
const portForms = [
  /(?:\b[pP]orts?|[a-z]Port|_PORT|\bPORT|_port)\b(?:"\))?(?::| =| \?\?| \|\|) (?:port\.default\()?(\d{2,5})\b/g,
  /name: "port".*initial: (\d+)/g,
  /\b(?:TCP|UDP)(?: ports?)? (\d{2,5})\b/g,
  /(?<=\bports = \{[^}]*)\b(\d{2,5})\b/g,
];
/** They name the ports of users' own services. */
const ofServices = /^features\/(application-templates|cures|load-balancing)\//;
const inCode = files
  .filter(({ path }) => !ofServices.test(path))
  .flatMap(({ path, text }) =>
    portForms.flatMap((form) => [...text.matchAll(form)].map(([, port = ""]) => ({ path, port }))),
  );

const usesNetwork = [
  /^import (?!type )[^;]*from "(node:(dgram|https?|http2|tls)|socket\.io(-client)?|pg|openid-client|ldapts|undici)"/m,
  /^import [^;]*\b(connect|createConnection|createServer)\b[^;]*from "node:net"/m,
  /(?<![\w.])fetch\(|"nodemailer"\)/,
  /^import (http\.client|urllib\.request)$/m,
  /^import socket$[\s\S]*\bsocket\.(?!(socket\(socket\.)?AF_UNIX|SOCK_)/m,
];
const isBelow = (path: string, sources: readonly string[]) =>
  sources.some((source) => path.startsWith(source));

it("every port that the code names is on the page of ports", () => {
  const listed = rows.flatMap(({ numbers }) => numbers);
  expect(inCode.filter(({ port }) => !listed.includes(port))).toEqual([]);
});

it.each(rows)(
  "the code that the page names for the port $port exists and has it",
  ({ port, numbers, sources }) => {
    expect(sources.filter((source) => !existsSync(source))).toEqual([]);
    const found = inCode.filter(({ path }) => isBelow(path, sources)).map((each) => each.port);
    const isRange = / to \d/.test(port);
    if (isRange) expect(Number(numbers[1]) - Number(numbers[0]) + 1).toBe(LINKS_MAX);
    expect(found).toEqual(expect.arrayContaining(isRange ? numbers.slice(0, 1) : numbers));
  },
);

it("every file that listens or connects belongs to a row of the page", () => {
  const connecting = files
    .filter(({ text }) => usesNetwork.some((form) => form.test(text)))
    .map(({ path }) => path);
  expect(connecting).toContain("server/ask-service.ts");
  const sources = rows.flatMap((row) => row.sources);
  expect(connecting.filter((path) => !isBelow(path, sources))).toEqual([]);
});
