import { expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { withoutResource } from "@/compiler/editing/deletion";
import { shopDefinition } from "@/compiler/editing/testing/shop-definition";
import { applicationFaults } from "@/features/application-templates/model/application-faults";
import { applicationPlan } from "@/features/application-templates/model/application-plan";
import { completeDraft, emptySite } from "@/features/application-templates/testing/complete-draft";
import { withPlan } from "@/features/application-templates/testing/with-plan";

const before = shopDefinition();
const site = {
  ...emptySite,
  disks: [{ group: "Base", resource: "Database", directory: "/srv", isReplicated: true }],
};
const created = (...[template, answers]: Parameters<typeof completeDraft>) =>
  withPlan(before, applicationPlan(completeDraft(template, { name: "Till", ...answers }), site));

it("a failover of the database does not restart a farm, and deleting the farm leaves nothing", () => {
  const after = created("webFarm", { database: "Base" });
  expect(after.configuration.constraints).toContainEqual(
    expect.objectContaining({ firstResource: "Base", thenResource: "Till-Servers", kind: "Optional" }),
  );
  expect(withoutResource(withoutResource(after, "Till"), "Till-Servers")).toEqual(before);
});

it("Tomcat joins the group of its disk, and Apache gets a group of its own", () => {
  const groups = groupsOf(created("apacheAndTomcat", { data: "group", diskGroup: "Base" }));
  const groupOf = (member: string) =>
    groups.find(({ resources }) => resources.some(({ name }) => name === member))?.name;
  expect(["Till-Tomcat-Server", "Till-Apache-Server"].map(groupOf)).toEqual(["Base", "Till-Apache"]);
});

it("Apache and Tomcat cannot have the same address", () => {
  const draft = completeDraft("apacheAndTomcat", { secondAddress: "192.0.2.50" });
  expect(applicationFaults(draft, site)).toEqual({ secondAddress: { what: "sameAddress" } });
});

it("only the machine with live migration may migrate", () => {
  expect(compile(created("liveMachine"), "masked").configuration).toContain(
    'name="allow-migrate" value="true"',
  );
  expect(compile(created("virtualMachine"), "masked").configuration).not.toContain("allow-migrate");
});

it.each([
  ["a database that does not exist", { database: "None" }, "servers.startsAfter.0"],
  ["a name that is used", { name: "Base" }, "groups.0.name"],
  ["a node that does not exist", { preferredOwners: ["none"] }, "groups.0.preferredOwners.0"],
])("%s is refused at its field", (_, answers, field) => {
  const detail = { fields: { [field]: expect.any(String) } };
  expect(() => created("webFarm", answers)).toThrow(
    expect.objectContaining({ problem: expect.objectContaining({ detail }) }),
  );
});
