import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import { changesBetween } from "@/compiler/drift";
import { applyEdit, groupProperties, resourceProperties } from "@/compiler/editing/apply-edit";
import { changePrimitive } from "@/compiler/editing/find-resource";
import { withValue } from "@/compiler/editing/name-values";
import { secondsOf } from "@/compiler/editing/seconds-of";
import { goldenDefinition as definition, withSections } from "@/compiler/testing/definitions";
import type { Edit, Failback } from "@/protocol/edit";

const changes = (edit: Edit) =>
  changesBetween(definition.configuration, applyEdit(definition, edit).configuration);

describe("an edit", () => {
  it("of parameters changes those alone, and takes back what is no longer said", () => {
    const edit: Edit = {
      type: "set-parameters",
      resource: "Address",
      parameters: { ip: "192.0.2.31", nic: "eth0" },
    };
    expect(changes(edit)).toMatchObject([
      { object: "Address", what: "changed", field: "ip", ours: "192.0.2.30", theirs: "192.0.2.31" },
      { object: "Address", what: "added", field: "nic", theirs: "eth0" },
    ]);
    const back = applyEdit(applyEdit(definition, edit), {
      ...edit,
      parameters: { ip: "192.0.2.30", nic: null },
    });
    expect(changesBetween(definition.configuration, back.configuration)).toEqual([]);
  });

  it("of preferred owners replaces all plain preferences and keeps pauses", () => {
    const edited = applyEdit(definition, { type: "set-preferred-owners", group: "Web", owners: ["alpha"] });
    expect(groupProperties(edited, "Web").preferredOwners).toEqual(["alpha"]);
    expect(JSON.stringify(edited.configuration.constraints)).toContain("paused.Mail.beta");
  });

  it.each(["INFINITY", "0", "1000000"])("of restarts has no limit where others wrote %s", (written) => {
    const withIt = changePrimitive(definition, "Server", (primitive) => ({
      ...primitive,
      metaAttributes: withValue(primitive.metaAttributes, "Server.meta", "migration-threshold", written),
    }));
    expect(resourceProperties(withIt, "Server").restarts).toMatchObject({ threshold: 1000 });
  });

  it("of restarts and timing is read back as it was set", () => {
    const restarts = { on: "same-node-first", threshold: 5, periodSeconds: 60 } as const;
    const limited = applyEdit(definition, { type: "set-restarts", resource: "Server", restarts });
    expect(resourceProperties(limited, "Server").restarts).toEqual(restarts);
    const never = applyEdit(limited, { type: "set-restarts", resource: "Server", restarts: { on: "never" } });
    expect(resourceProperties(never, "Server").restarts).toEqual({ on: "never" });
    const again = applyEdit(never, { type: "set-restarts", resource: "Server", restarts });
    expect(again.configuration).toEqual(limited.configuration);
    const timed = applyEdit(definition, {
      type: "set-timing",
      resource: "Server",
      monitorSeconds: 7,
      pendingTimeoutSeconds: 90,
    });
    expect(resourceProperties(timed, "Server")).toMatchObject({
      monitorSeconds: 7,
      pendingTimeoutSeconds: 90,
    });
  });

  it("of failback is read back as it was set, over midnight too, and leaves nothing when taken back", () => {
    const hour = fc.integer({ min: 0, max: 23 });
    const failback = fc.oneof(
      fc.constant<Failback>({ when: "never" }),
      fc.constant<Failback>({ when: "at-once" }),
      fc
        .record({ when: fc.constant("between" as const), fromHour: hour, toHour: hour })
        .filter(({ fromHour, toHour }) => fromHour !== toHour),
    );
    fc.assert(
      fc.property(fc.array(failback, { minLength: 1, maxLength: 4 }), (all) => {
        const set = (before: typeof definition, next: Failback) =>
          applyEdit(before, { type: "set-failback", group: "Web", failback: next });
        const edited = all.reduce(set, definition);
        expect(groupProperties(edited, "Web").failback).toEqual(all.at(-1));
        expect(set(edited, { when: "never" }).configuration).toEqual(definition.configuration);
      }),
    );
  });

  it("of failback is read as the cluster will do it, also if another tool set it", () => {
    const found = withSections(definition, { resourceDefaults: [] });
    const owners = [definition.nodes[0]?.name ?? ""];
    const preferred = applyEdit(found, { type: "set-preferred-owners", group: "Web", owners });
    const when = (of: typeof definition) => groupProperties(of, "Web").failback.when;
    expect([when(definition), when(preferred)]).toEqual(["never", "at-once"]);
    const sticky = changePrimitive(definition, "Server", (resource) => ({
      ...resource,
      metaAttributes: withValue(resource.metaAttributes, "own", "resource-stickiness", "INFINITY"),
    }));
    const between: Failback = { when: "between", fromHour: 22, toHour: 5 };
    const inHours = applyEdit(preferred, { type: "set-failback", group: "Web", failback: between });
    expect(groupProperties(inHours, "Web").failback).toEqual(between);
    // In other hours it stays.
    expect(compile(inHours, "masked").configuration).toContain('name="resource-stickiness" value="1000"');
    for (const before of [preferred, sticky])
      for (const wanted of ["never", "at-once", "never"] as const)
        expect(
          when(applyEdit(before, { type: "set-failback", group: "Web", failback: { when: wanted } })),
        ).toBe(wanted);
  });

  it("of a description keeps in the notes what Pacemaker would not carry", () => {
    const described = (description: string) =>
      applyEdit(definition, { type: "describe", id: "Server", description });
    expect(resourceProperties(described("网站 <b>"), "Server").description).toBe("网站 <b>");
    expect(resourceProperties(described("plain"), "Server").description).toBe("plain");
    expect(described("网站 <b>").configuration).toEqual(definition.configuration);
  });

  it("of something that is gone is refused by name", () => {
    expect(() => changes({ type: "describe", id: "Gone", description: "" })).toThrow(/Gone/);
  });
});

it("Pacemaker's durations are read in seconds", () => {
  const read = {
    "20": 20,
    "20s": 20,
    " 5min": 300,
    "1h": 3600,
    "500ms": 0.5,
    "500msec": 0.5,
    "30 seconds": 30,
    "2 Minutes": 120,
    "1.5s": 1,
    PT30S: 30,
    PT1H30M: 5400,
    P1D: 86_400,
    never: null,
    "": null,
    P: null,
    "10 fortnights": null,
  };
  expect(Object.fromEntries(Object.keys(read).map((text) => [text, secondsOf(text)]))).toEqual(read);
  expect(secondsOf(undefined)).toBeNull();
});
