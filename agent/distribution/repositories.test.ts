import { expect, test } from "vitest";
import { clusterRepository, isInClusterRepository } from "@/agent/distribution/repositories";

const of = (id: string, ...disabled: string[]) =>
  clusterRepository({ id, version: "9.4", name: id }, "x86_64", disabled);

test("only the cluster's own repository is offered for enabling", () => {
  expect(of("almalinux", "crb", "highavailability-source", "highavailability")).toEqual({
    kind: "disabled",
    name: "highavailability",
  });
  expect(of("ol", "ol9_addons")).toEqual({ kind: "disabled", name: "ol9_addons" });
  expect(of("rocky", "devel", "hashicorp")).toBeNull();
});

test("Red Hat's repository needs a subscription, even where it is configured", () => {
  const name = "rhel-9-for-x86_64-highavailability-rpms";
  expect(of("rhel", name)).toMatchObject({ kind: "subscription", name });
});

test("Ubuntu's universe is offered only where the server can enable it", () => {
  expect(of("ubuntu", "universe")).toEqual({ kind: "disabled", name: "universe" });
  expect(of("ubuntu")).toMatchObject({ kind: "manual", name: "universe" });
});

test("a subscription is not advised for a package that it lacks", () => {
  const names = ["sbd", "drbd-utils", "unison"];
  expect(names.filter((name) => isInClusterRepository("el", name))).toEqual(["sbd"]);
  expect(names.filter((name) => isInClusterRepository("suse", name))).toEqual(["sbd", "drbd-utils"]);
});
