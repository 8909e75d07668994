import { expect, it } from "vitest";
import { powerPlugsOf } from "@/agent/fencing/power-plugs";
import { parseXml } from "@/agent/pacemaker/xml";

const pairs = (values: object) =>
  Object.entries(values)
    .map(([name, value]) => `<nvpair name="${name}" value="${value}"/>`)
    .join("");
const plugsOfAlpha = (values: object, meta: object = {}, type = "fence_apc") =>
  powerPlugsOf(
    parseXml(`<cib><primitive class="stonith" type="${type}">
      <instance_attributes>${pairs(values)}</instance_attributes><meta_attributes>${pairs(meta)}</meta_attributes>
    </primitive></cib>`),
    "alpha",
  );

it("a node's plug comes from the host map, the host list or the device's fixed plug", () => {
  expect(
    plugsOfAlpha({ ip: "192.0.2.1", pcmk_host_list: "alpha bravo", pcmk_host_map: "bravo:1;ALPHA:2" }),
  ).toEqual([{ type: "fence_apc", parameters: { ip: "192.0.2.1" }, plug: "2" }]);
  expect(plugsOfAlpha({ pcmk_host_list: "bravo,alpha" })).toMatchObject([{ plug: "alpha" }]);
  expect(plugsOfAlpha({ pcmk_host_list: "alpha", port: "7" })).toMatchObject([{ plug: "7" }]);
  expect(plugsOfAlpha({})).toMatchObject([{ plug: "alpha" }]);
});

it("devices for other nodes, for disks, disabled ones and those that leave a node off are not used", () => {
  expect(plugsOfAlpha({ pcmk_host_list: "bravo", port: "7" })).toEqual([]);
  expect(plugsOfAlpha({}, { provides: "unfencing" })).toEqual([]);
  expect(plugsOfAlpha({}, { "target-role": "Stopped" })).toEqual([]);
  expect(plugsOfAlpha({ pcmk_reboot_action: "off" })).toEqual([]);
  for (const type of ["fence_sbd", "external/ipmi", "../bin/sh"])
    expect(plugsOfAlpha({}, {}, type)).toEqual([]);
});
