import { expect, it } from "vitest";
import { readCib } from "@/compiler/cib-model/read";
import type { ViewResource } from "@/protocol/cluster-view";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { merge, NOW, viewOf, well } from "@/server/clusters/testing/merged-reports";

/** The state of a healthy cluster whose nodes also report these resources. `xml`: more resources of its definition. */
function stateWith(more: Partial<ViewResource>[], { hasDrift = false, xml = "" } = {}) {
  const reports = well();
  for (const server of Object.keys(reports)) {
    const { resources } = viewOf(reports, server).pacemaker;
    resources.push(
      ...more.map((each) => ({ ...(resources[0] as ViewResource), name: "mail", group: null, ...each })),
    );
  }
  const added = readCib(
    `<cib><configuration><resources>${xml}</resources></configuration></cib>`,
  ).configuration;
  const resources = [sampleDefinition.configuration, added].flatMap((each) => each.resources ?? []);
  return merge(reports, {
    fenceTests: {},
    definition: { ...sampleDefinition, configuration: { ...sampleDefinition.configuration, resources } },
    drift: hasDrift ? { since: NOW, count: 1, changes: [] } : null,
  });
}
const stopped: Partial<ViewResource> = { role: "stopped", active: false, nodes: [] };

it("a resource that another tool added is shown before the change is taken over", () => {
  const { state, groups } = stateWith([{}], { hasDrift: true });
  expect(groups.mail).toMatchObject({ kind: "single", state: "online", owner: "beta", readOnly: true });
  expect(state).toBe("up");
});

it("the cluster is not green while such a resource is down, unless it was stopped on purpose", () => {
  const { state, attention } = stateWith([stopped], { hasDrift: true });
  expect(state).toBe("down");
  expect(attention.map(({ kind }) => kind)).toContain("group-down");
  expect(stateWith([{ ...stopped, targetRole: "stopped" }], { hasDrift: true }).state).toBe("up");
});

it("a failed member that another tool added fails its group", () => {
  expect(stateWith([{ group: "Web", failed: true }], { hasDrift: true }).groups.Web).toMatchObject({
    state: "failed",
    resources: ["Address", "mail"],
  });
});

it("the instances of a clone are one resource", () => {
  const { groups } = stateWith([{ role: "promoted" }, { role: "unpromoted", nodes: ["alpha"] }], {
    hasDrift: true,
  });
  expect(groups.mail).toMatchObject({ kind: "promotable", resources: ["mail"], promotedOn: ["beta"] });
});

it("a promotable clone without a promoted instance is not green, unless it was demoted on purpose", () => {
  const groupWith = (wanted: Partial<ViewResource>) =>
    stateWith(
      ["alpha", "beta"].map((node) => ({ role: "unpromoted", nodes: [node], ...wanted })),
      { hasDrift: true },
    ).groups.mail;
  expect(groupWith({})).toMatchObject({ state: "partially-online", reason: { code: "reason.not-promoted" } });
  expect(groupWith({ targetRole: "unpromoted" })?.state).toBe("online");
});

it("a resource that the model only carries is shown with its state", () => {
  const xml = '<primitive id="mail" class="systemd" type="postfix" unknown="attribute"/>';
  expect(stateWith([stopped], { xml }).groups.mail).toMatchObject({ state: "offline", readOnly: true });
});

it("a bundle without a primitive has the state of its containers", () => {
  const xml = '<bundle id="box"><podman image="mail"/></bundle>';
  expect(
    [false, true].map((failed) => stateWith([{ name: "box-podman-0", failed }], { xml }).groups.box?.state),
  ).toEqual(["online", "failed"]);
});

it("a deleted resource is shown only if it does not stop", () => {
  expect(stateWith([{ orphaned: true, blocked: true }]).resources.mail?.state).toBe("blocked");
  expect(stateWith([{ orphaned: true }]).resources.mail).toBeUndefined();
  expect(stateWith([stopped]).resources.mail).toBeUndefined();
});

it("of thousands of resources that other tools added, 200 are shown, and a failed one is among them", () => {
  const added = Array.from({ length: 2000 }, (_, index) => ({ name: `r${index}`, failed: index === 1999 }));
  const { resources, state } = stateWith(added, { hasDrift: true });
  expect(Object.values(resources).filter(({ readOnly }) => readOnly)).toHaveLength(200);
  expect([resources.r1999?.state, state]).toEqual(["failed", "down"]);
});
