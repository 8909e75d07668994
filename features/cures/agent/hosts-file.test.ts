import { expect, it } from "vitest";
import { editedText } from "@/features/cures/agent/edits";
import { hostsEdits } from "@/features/cures/agent/hosts-file";

function corrected(text: string): string {
  const file = { path: "/etc/hosts", text };
  return editedText(file, hostsEdits(file, [{ name: "alpha", address: "192.0.2.1" }]));
}

it.each([
  ["127.0.0.1 localhost", "127.0.0.1 localhost\n192.0.2.1 alpha\n"],
  ["127.0.0.1 localhost alpha alpha2 # mine\n", "127.0.0.1 localhost alpha2 # mine\n192.0.2.1 alpha\n"],
  ["127.0.1.1\talpha.lan alpha", "# 127.0.1.1\talpha.lan alpha\n192.0.2.1 alpha.lan alpha\n"],
  ["2001:db8::1 alpha\n", "2001:db8::1 alpha\n192.0.2.1 alpha\n"],
])("%j is corrected once", (before, after) => {
  expect(corrected(before)).toBe(after);
  expect(corrected(after)).toBe(after);
});
