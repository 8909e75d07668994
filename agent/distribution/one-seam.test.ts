import { readdirSync, readFileSync, statSync } from "node:fs";
import { expect, test } from "vitest";

const packageManager = /apt-(get|cache)|(?<!\/var\/lib\/)\b(dpkg|dnf|zypper)\b/;
/** A feature's table with one block per family. */
const isLayout = /[/_]layouts\.(ts|py)$|\/application-templates\/templates\//;
const pathOfOneFamily =
  /\/etc\/(default\/|sysconfig\/|chrony|apache2|mysql|postgresql)|\/lib(exec)?\/postgresql|\/usr\/lib(exec)?\/pacemaker/;
const isTest = /\.(test|e2e)\.tsx?$|\/(testing|recorded[^/]*|generated|__pycache__)\/|\.md$/;
/** This folder, and the agent's own packages. */
const seam = /^agent\/(distribution\/|package\/|update\/|join\.sh|build\.ts)/;

const naming = ["agent", "features"]
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) => `${folder}/${path}`),
  )
  .filter((file) => !isTest.test(file) && !seam.test(file) && statSync(file).isFile())
  .filter((file) => {
    const text = readFileSync(file, "utf8");
    return packageManager.test(text) || (!isLayout.test(file) && pathOfOneFamily.test(text));
  });

test("no other code for servers names a package manager or a path of one family", () => {
  expect(naming).toEqual([]);
});
