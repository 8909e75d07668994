import { expect, it } from "vitest";
import { parseSections, zoneFilter } from "@/features/firewalls/agent/parse-zones";
import { judgeTraffic } from "@/features/firewalls/compiler/judge-traffic";
import { opening, recorded } from "@/features/firewalls/testing/recorded";

const running = parseSections(recorded("firewalld-zones"));
const saved = parseSections(recorded("firewalld-saved-zones"));
const services = new Map(
  parseSections(recorded("firewalld-service")).map(({ name, values }) => [name, values("ports")]),
);

it.each([
  ["a saved port", "open", "open", "tcp 8443 192.0.2.0/24"],
  ["a runtime range", "open", "closed", "tcp 8005 192.0.2.0/24"],
  ["a runtime rich rule's service", "open", "closed", "udp 53 192.0.2.0/24"],
  ["a runtime rich rule's source", "open", "closed", "udp 5405 198.51.100.12/32"],
  ["another source", "closed", "closed", "udp 5405 198.51.100.13/32"],
  ["a source that is trusted at runtime", "open", "closed", "tcp 5432 203.0.113.0/24"],
  ["a dropped port", "closed", "closed", "tcp 23 192.0.2.0/24"],
])("%s is %s now and %s after a restart", (_, now, later, traffic) => {
  const states = [running, saved].map(
    (zones) =>
      judgeTraffic([zoneFilter(zones, running, "public", services)], opening(`${traffic} 192.0.2.11`), "eth0")
        .state,
  );
  expect(states).toEqual([now, later]);
});
