import { expect, it } from "vitest";
import { applyEdit } from "@/compiler/editing/apply-edit";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { fenceDeviceProperties } from "@/compiler/editing/fence-devices";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { denseCibOf } from "@/compiler/testing/definitions";
import { deviceEdit, refusalOfEdit } from "@/compiler/testing/edits";
import type { Definition } from "@/protocol/definition";
import type { FenceDelay } from "@/protocol/fencing";
import { DELAY_WRAPPER, delayOfMilliseconds } from "@/protocol/head-start";

const inSeconds = { node: "alpha", seconds: 3 };
const exact = delayOfMilliseconds("alpha", 1300);
const apc = { fenceType: "fence_apc", parameters: { ip: "192.0.2.9" }, secretParameters: ["password"] };
const device = (delay: FenceDelay | null, changes: object = {}) =>
  deviceEdit({ ...apc, plugs: { alpha: "1", beta: "2" }, delay, ...changes });
const plain = applyEdit(triedDefinition(), device(inSeconds));
const delayed = (definition: Definition, delay: FenceDelay | null) =>
  applyEdit(definition, { type: "set-fence-delay", device: "Switch", delay });

it.each([
  ["a new device", applyEdit(triedDefinition(), device(exact))],
  ["a device's properties", applyEdit(plain, device(exact, { device: "Switch" }))],
  ["the delay alone", delayed(plain, exact)],
  ["a device that has one", applyEdit(delayed(plain, exact), device(exact, { device: "Switch" }))],
])("a delay in milliseconds for %s wraps the agent in the CIB, and nowhere else", (_, definition) => {
  const xml = denseCibOf(definition);
  expect(xml).toContain(`<primitive id="Switch" class="stonith" type="${DELAY_WRAPPER}">`);
  expect(xml).toContain('name="understudy_agent" value="fence_apc"');
  expect(xml).toContain('name="understudy_delay" value="alpha:1300ms"');
  expect(xml).not.toContain("pcmk_delay_base");
  expect(fenceDeviceProperties(definition, "Switch")).toEqual({
    ...fenceDeviceProperties(plain, "Switch"),
    delay: { node: "alpha", seconds: 2, milliseconds: 1300 },
  });
});

it("the wrapper is removed with its delay, and when a node leaves", () => {
  const wrapped = delayed(plain, exact);
  const unwrapped = [
    delayed(wrapped, null),
    delayed(wrapped, inSeconds),
    applyEdit(wrapped, device(inSeconds, { device: "Switch" })),
    withoutNode(wrapped, "beta"),
  ];
  for (const xml of unwrapped.map(denseCibOf)) {
    expect(xml).toContain('<primitive id="Switch" class="stonith" type="fence_apc">');
    expect(xml).not.toContain("understudy_");
  }
});

it.each(["fence_sbd", "fence_scsi"])("%s cannot be wrapped", (fenceType) => {
  const fields = { "delay.milliseconds": "fencing.whole-seconds-only" };
  expect(refusalOfEdit(triedDefinition(), device(exact, { fenceType }))).toEqual(fields);
});
