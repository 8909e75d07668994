import { expect, it } from "vitest";
import type { ApplicationDraft } from "@/features/application-templates/model/application-draft";
import { applicationPlan } from "@/features/application-templates/model/application-plan";
import { nodeNeeds } from "@/features/application-templates/model/node-needs";
import { startsAtBoot } from "@/features/application-templates/server/starts-at-boot";
import { templateIds } from "@/features/application-templates/templates/all";
import { completeDraft, emptySite } from "@/features/application-templates/testing/complete-draft";
import { withPlan } from "@/features/application-templates/testing/with-plan";
import type { HostReport } from "@/protocol/host-report";
import { sampleDefinition } from "@/server/clusters/sample-reports";

const unitsNamed = (draft: ApplicationDraft, bootServices: string[]) =>
  startsAtBoot({
    definition: withPlan(sampleDefinition, applicationPlan(draft, emptySite)),
    hosts: { alpha: null, beta: { bootServices } as HostReport },
  })
    .filter(({ about }) => about.name.startsWith("Shop"))
    .flatMap(({ phrase, causes }) => [phrase, ...causes].map(({ params }) => params.unit));

it.each(templateIds)(
  "the units that the wizard refuses for %s need attention if they are enabled later",
  (id) => {
    const draft = completeDraft(id);
    const refused = nodeNeeds(draft, emptySite).started.map(({ unit }) => unit);
    const others = ["ssh", "postgresql@15-main"];
    expect(unitsNamed(draft, [...refused, ...others])).toEqual(refused);
    expect(unitsNamed(draft, ["ssh"])).toEqual([]);
  },
);

it("another instance of the same program may start at boot", () => {
  const second = completeDraft("nginx", { parameters: { configfile: "/etc/nginx/shop.conf" } });
  expect(unitsNamed(second, ["nginx"])).toEqual([]);
  expect(unitsNamed(completeDraft("postgresql"), ["postgresql", "postgresql@15-test"])).toEqual([]);
});

it("an instance of PostgreSQL that was enabled by itself is named", () => {
  expect(unitsNamed(completeDraft("postgresql"), ["postgresql@15-main"])).toEqual(["postgresql@15-main"]);
});
