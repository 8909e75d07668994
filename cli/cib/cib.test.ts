import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { run } from "@/cli/run";
import { suiteFolder } from "@/server/start/testing/test-folders";

const folder = suiteFolder();
const file = (name: string) => join(folder, name);

async function cib(...args: string[]) {
  const said = { stdout: "", stderr: "" };
  const code = await run(
    ["cib", ...args],
    {},
    { out: (text) => (said.stdout += `${text}\n`), err: (text) => (said.stderr += `${text}\n`) },
  );
  return { code, ...said };
}

beforeAll(async () => {
  await writeFile(file("cib.xml"), '<cib epoch="1"><configuration><nodes/></configuration></cib>');
  await writeFile(file("page.xml"), "<html/>");
  await writeFile(file("broken.json"), "{");
  await writeFile(file("other.json"), '{"configuration": {"nodes": [{"id": 1}]}}');
});

test("adopt prints a definition that compile turns into the CIB again", async () => {
  const adopted = await cib("adopt", file("cib.xml"));
  expect(JSON.parse(adopted.stdout)).toMatchObject({ epoch: "1", configuration: { nodes: [] } });
  await writeFile(file("definition.json"), adopted.stdout);
  const compiled = await cib("compile", file("definition.json"));
  expect(compiled).toEqual({
    code: 0,
    stdout: '<cib epoch="1">\n  <configuration>\n    <nodes/>\n  </configuration>\n</cib>\n',
    stderr: "",
  });
}, 60_000);

test("adopt with a corosync.conf says what both become, and what will harm the cluster", async () => {
  const found = (name: string) => join("compiler/adopt/found", name);
  const shown = await cib("adopt", found("master-element.xml"), "--conf", found("transport-udpu.conf"));
  expect(shown).toMatchObject({ code: 0, stderr: "" });
  expect(shown.stdout).toContain("Node: bravo (2), 192.0.2.12\nGroup: ms_disk (promotable): disk\n");
  expect(shown.stdout).toContain("Critical: No fence device can fence alpha.");
  expect(shown.stdout).toContain("  Remedy: Add alpha to a fence device.");
  await writeFile(file("torn.conf"), "totem {\n  version: 2\n  what is this\n}\n");
  const torn = await cib("adopt", found("master-element.xml"), "--conf", file("torn.conf"));
  expect(torn).toMatchObject({ code: 2, stdout: "" });
  expect(torn.stderr).toMatch(/torn\.conf: .*line 3, column 3.*\n$/);
}, 60_000);

test("what is wrong is said in one sentence that names the file, with exit code 2", async () => {
  const wrong: [string[], RegExp][] = [
    [["adopt", "missing.xml"], /^There is no file missing\.xml\.\n$/],
    [["adopt", file("page.xml")], /page\.xml: This XML is not a CIB: its root element is html, not cib\.\n$/],
    [["compile", file("broken.json")], /broken\.json: This is not JSON, as a definition is: .*\n$/],
    [
      ["compile", file("other.json")],
      /other\.json: This is not a valid definition: configuration\.nodes\.0\.id: .*\n$/,
    ],
    [
      ["adopt", file("page.xml"), "--conf", "unread.conf"],
      /page\.xml: line 1, column 1: This XML is not a CIB/,
    ],
  ];
  const results = await Promise.all(wrong.map(([args]) => cib(...args)));
  for (const [index, { code, stdout, stderr }] of results.entries()) {
    expect(stderr).toMatch(wrong[index]?.[1] ?? /^$/);
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr.split("\n").length).toBe(2);
  }
}, 120_000);
