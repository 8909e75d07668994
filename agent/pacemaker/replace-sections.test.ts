import { expect, it } from "vitest";
import { replaceSections } from "@/agent/pacemaker/replace-sections";

const clone = (id: string, drbd = "r0") =>
  `<clone id="${id}"><primitive id="${id}-Copy" type="drbd"><instance_attributes id="${id}.a">
    <nvpair id="${id}.r" name="drbd_resource" value="${drbd}"/></instance_attributes></primitive></clone>`;
const fence = (id: string) =>
  `<rsc_location rsc="${id}" id="drbd-fence-by-handler-r0-${id}"><rule id="drbd-fence-by-handler-r0-rule-${id}"><expression value="Old" id="drbd-fence-by-handler-r0-expr-${id}"/></rule></rsc_location>`;
const live = `<cib><configuration><resources>${clone("Old")}</resources><constraints>${fence("Old")}</constraints></configuration></cib>`;
const replaced = (resources: string, constraints = "<constraints/>") =>
  replaceSections(
    live,
    `<configuration><resources>${resources}</resources>${constraints}</configuration>`,
  ).replace(/>\s+</g, "><");

it("DRBD's constraint stays with its clone, and follows a rename", () => {
  expect(replaced(clone("Old"))).toContain(fence("Old"));
  expect(replaced(clone("New"))).toContain(`<constraints>${fence("New")}</constraints>`);
});

it("DRBD's constraint is deleted with its clone, and never goes to another disk", () => {
  for (const cib of [replaced(""), replaced("", ""), replaced(clone("Other", "r1"))])
    expect(cib).not.toContain("drbd-fence");
});
