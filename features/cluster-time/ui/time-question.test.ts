import { createTranslator } from "use-intl/core";
import { expect, test } from "vitest";
import { en } from "@/components/i18n/en/messages";
import { timeQuestion } from "@/features/cluster-time/ui/time-question";
import { chosenServer } from "@/protocol/testing/chosen-server";

const t = createTranslator({ locale: "en", messages: en }) as Parameters<typeof timeQuestion.title>[0];
const servers = [chosenServer("alpha", 1, {}), chosenServer("bravo", 2, {})];
const networks = [{ interfaces: [{ address: "198.51.100.11" }, { address: "198.51.100.12" }] }];
const blocked = (names: string) =>
  timeQuestion.blocked(t, { follow: "sources", names }, { servers, networks });

test("the wizard goes on with servers outside the cluster, not with one of the nodes as the source of all", () => {
  expect(blocked("ntp.example.net 203.0.113.7")).toBeNull();
  for (const own of ["Alpha", "198.51.100.12"]) expect(blocked(`ntp.example.net ${own}`)).toContain(own);
  expect(blocked("")).not.toBeNull();
});
