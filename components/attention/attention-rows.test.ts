import { expect, it } from "vitest";
import { worstFirst } from "@/components/attention/attention-rows";
import type { ClusterState } from "@/protocol/console-state";

const item = (kind: string, causedBy?: string) => ({ id: kind, kind, level: "at-risk", causedBy });
const firstOf = (...attention: object[]) => worstFirst([{ attention } as ClusterState], [])[0]?.item.kind;

it("a broken network comes before an untested fence device only if it leaves data unprotected", () => {
  const both = [item("fence-device-untested"), item("network-down")];
  expect(firstOf(...both)).toBe("fence-device-untested");
  expect(firstOf(...both, item("disk-not-protected", "network-down"))).toBe("network-down");
});
