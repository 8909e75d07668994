import { expect, test } from "vitest";
import {
  isLocked,
  parseCandidates,
  parseOwners,
  parseSecurityFixes,
  parseSimulation,
  whatFailed,
} from "@/agent/distribution/apt-output";
import { recorded } from "@/agent/testing/files";

test("Debian 12's apt says what it would update, with old and new version", () => {
  const gcrypt = { from: "1.10.1-3", to: "1.10.1-3+deb12u1", security: true };
  expect(parseSimulation(recorded("distribution/debian-12-simulate.txt"))).toEqual([
    { name: "bash", from: "5.2.15-2+b8", to: "5.2.15-2+b13", security: false },
    { name: "libgcrypt20-dev", ...gcrypt },
    { name: "libgcrypt20", ...gcrypt },
    { name: "openssh-client", from: "1:9.2p1-2+deb12u6", to: "1:9.2p1-2+deb12u10", security: false },
    { name: "hello", from: null, to: "2.10-3", security: false },
  ]);
});

test("Debian 13's apt says the same in the same form", () => {
  const updates = parseSimulation(recorded("distribution/debian-13-simulate.txt"));
  expect(updates.map(({ name }) => name)).toEqual([
    ...["libc6", "libc-bin", "openssl-provider-legacy", "libzstd1", "libssl3t64", "login.defs", "passwd"],
    "needrestart",
  ]);
  expect(updates[5]).toEqual({
    name: "login.defs",
    from: "1:4.17.4-2",
    to: "1:4.17.5-0+deb13u1",
    security: true,
  });
});

test("a security fix that a later version contains is found in the version table", () => {
  expect(parseSecurityFixes(recorded("distribution/debian-12-policy.txt"))).toEqual(
    new Set(["openssh-client"]),
  );
});

test("a failed installation is reported with its package, and any other failure with apt's last words", () => {
  const failed = "dpkg: error processing package xsltproc (--configure):";
  const last = "E: Sub-process /usr/bin/dpkg returned an error code (1)";
  const other = "E: Can not write log (Is /dev/pts mounted?)";
  expect(whatFailed(`${other}\n${failed}\n script returned error exit status 1\n${last}\n`)).toBe(failed);
  expect(whatFailed(`${other}\n${last}\n`)).toBe(last);
  expect(whatFailed("Killed\n")).toBe("Killed");
});

test("a list that another apt is reading is distinguished from a source that does not answer", () => {
  const lock = "/var/lib/apt/lists/lock";
  const locked = `E: Could not get lock ${lock}. It is held by process 812 (apt-get)\nE: Unable to lock directory /var/lib/apt/lists/`;
  expect(isLocked(locked)).toBe(true);
  expect(isLocked("E: Failed to fetch http://mirror.example/debian/InRelease  Connection timed out")).toBe(
    false,
  );
});

test("a name that other packages only provide is not offered", () => {
  expect(parseCandidates(recorded("distribution/debian-12-candidates.txt"))).toEqual(
    new Map([["bash", "5.2.15-2+b13"]]),
  );
});

test("a file's package has no architecture, and a diversion is no package", () => {
  expect(Object.fromEntries(parseOwners(recorded("distribution/debian-12-search.txt")))).toEqual({
    "/usr/sbin/nginx": "nginx",
    "/etc/nginx": "nginx-common",
    "/bin/sh": "dash",
    "/usr/lib/x86_64-linux-gnu/libssl.so.3": "libssl3",
  });
});
