import { access, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { PacemakerReader } from "@/agent/pacemaker/pacemaker-reader";
import { temporaryFolder, writeScripts } from "@/agent/testing/files";

let folder: string;
let reader: PacemakerReader;
beforeEach(() => {
  folder = temporaryFolder();
});
afterEach(() => {
  reader.close();
  vi.restoreAllMocks();
});

const answer = {
  digest: "d1",
  cib: '<cib epoch="7"/>',
  status:
    '<pacemaker-result><list name="cluster summary"><current_dc present="true" name="alpha"/></list></pacemaker-result>',
};

/** A program that answers each question as the lines of `sh` say; $question has what was asked. */
function readerBy(lines: string): PacemakerReader {
  writeScripts(folder, { reader: `while read -r question; do\n${lines}\ndone` });
  return new PacemakerReader(join(folder, "reader"));
}
const say = (value: unknown) => `printf '%s\\n' '${JSON.stringify(value)}'`;

/** Answers "check" and "read" for the first state, and a later state from the moment when its file exists. */
function readerOfChange(): { change: () => Promise<void> } {
  const changed = join(folder, "changed");
  const later = { ...answer, digest: "d2", status: answer.status.replace("alpha", "bravo") };
  reader = readerBy(`case "$question" in
    "check d1" | "check d2") ${say({ same: true })} ;;
    "read d1") if [ -e "${changed}" ]; then ${say(later)}; else ${say({ same: true })}; fi ;;
    *) ${say(answer)} ;;
  esac`);
  return { change: () => writeFile(changed, "") };
}

test("an unchanged state is the same object, and its status is checked again when it is outdated", async () => {
  const { change } = readerOfChange();
  const first = await reader.read();
  expect(first).toMatchObject({ status: { dc: "alpha" }, cib: { attributes: { epoch: "7" } } });
  expect(await reader.read()).toBe(first);
  reader.outdate();
  expect(await reader.read()).toBe(first);
  await change();
  expect(await reader.read()).toBe(first);
  reader.outdate();
  expect(await reader.read()).toMatchObject({ status: { dc: "bravo" } });
});

test("the status is checked again after ten seconds", async () => {
  const { change } = readerOfChange();
  const first = await reader.read();
  await change();
  expect(await reader.read()).toBe(first);
  const now = performance.now();
  vi.spyOn(performance, "now").mockReturnValue(now + 11_000);
  expect(await reader.read()).toMatchObject({ status: { dc: "bravo" } });
});

test("tasks get the status as it is now", async () => {
  const { change } = readerOfChange();
  await reader.read();
  await change();
  expect(await reader.read({ isAll: true })).toMatchObject({ status: { dc: "bravo" } });
});

test("a Pacemaker that hangs is no answer, and the next look asks again", async () => {
  reader = readerBy(
    `[ -e "${join(folder, "hung")}" ] || { touch "${join(folder, "hung")}"; exec sleep 60; }\n${say(answer)}`,
  );
  await expect(reader.read()).rejects.toThrow("does not answer");
  await vi.waitFor(
    async () => expect(await reader.read()).toMatchObject({ status: { dc: "alpha" } }),
    10_000,
  );
}, 20_000);

test("a status that was being read while it became outdated is checked again", async () => {
  const asked = join(folder, "asked");
  reader = readerBy(`echo "$question" >> "${asked}"; [ "$question" = read ] && sleep 0.2; ${say(answer)}`);
  const reading = reader.read();
  await vi.waitFor(() => access(asked), 10_000);
  reader.outdate();
  await reading;
  await reader.read();
  await reader.read();
  expect((await readFile(asked, "utf8")).trim().split("\n")).toEqual(["read", "read d1", "check d1"]);
});

test("half an answer, from a program that was killed while it wrote, is no answer", async () => {
  reader = readerBy(`printf '{"digest": "d1", "ci'; exit 1`);
  expect(await reader.read()).toBeNull();
});

test("a Pacemaker that does not run is no answer", async () => {
  reader = readerBy(say(null));
  await expect(reader.read()).rejects.toThrow("does not answer");
});

test("where the program cannot run or read the status, Pacemaker's own are to be asked", async () => {
  reader = readerBy(say({ "cib-only": true }));
  expect(await reader.read()).toBeNull();
  reader.close();
  reader = new PacemakerReader(join(folder, "none"));
  expect(await reader.read()).toBeNull();
});
