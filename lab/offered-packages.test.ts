import { expect, it } from "vitest";
import { templateIds, templateOf } from "@/features/application-templates/templates/all";
import { AGENT_PACKAGE } from "@/features/application-templates/templates/template";
import { offeredPackages } from "@/lab/offered-packages";
import { suites } from "@/lab/suite";
import { featurePackages } from "@/protocol/host-report";

const notInDebian = [AGENT_PACKAGE, "understudy", "mysql-server"];
const notIn = {
  bookworm: [...notInDebian, "valkey-server"],
  trixie: notInDebian,
};

const ofTemplates = templateIds
  .map((id) => templateOf(id))
  .flatMap(({ started, running, programs }) => [started, running, programs])
  .flatMap((packages) => Object.values(packages ?? {}));

it.each(suites)(
  "hosts of %s are offered every package that an agent installs or a template needs",
  (suite) => {
    const needed = [...featurePackages, ...ofTemplates].filter((name) => !notIn[suite].includes(name));
    expect(needed).toEqual(expect.arrayContaining(["unison", "postgresql", "openssh-server"]));
    expect(needed.filter((name) => !offeredPackages(suite).includes(name))).toEqual([]);
  },
);
