import { expect, it } from "vitest";
import { allBut } from "@/agent/containers/podman-boot";
import { parsePodmanCommand } from "@/agent/containers/podman-command";

it("the filter for the start at boot leaves out exactly the held names", () => {
  const held = ["db", "db-2", "db.2", "dbz", "web"];
  const others = ["d", "db2", "db-", "db-22", "dbx2", "adb", "we", "web_1"];
  const filter = new RegExp(`^${allBut(held)}`);
  expect([...held, ...others].filter((name) => filter.test(name))).toEqual(others);
});

it.each([
  [
    "run -dp80:80 -e A=b --init --name=a image -e x",
    "detach=true publish=80:80 env=A=b init=true name=a | -e x",
  ],
  ["container create -itv /a --tty=false -- image", "interactive=true tty=true volume=/a tty=false |"],
  ["system service --time=0", null],
  ["--root /other run image", null],
])("reads the command podman %s", (line, expected) => {
  const parsed = parsePodmanCommand(["podman", ...line.split(" ")]);
  expect(
    parsed &&
      [...parsed.options.map(({ name, value }) => `${name}=${value}`), "|", ...parsed.command].join(" "),
  ).toBe(expected);
});
