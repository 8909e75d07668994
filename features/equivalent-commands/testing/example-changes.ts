import type { Edit } from "@/protocol/edit";
import type { OperationType } from "@/protocol/operation";

/** A request without its ids, or the edits of a change. */
export type Example = ({ type: OperationType } & Record<string, unknown>) | Edit[];

const dummy = (name: string, parameters = {}) => ({ name, type: "ocf:pacemaker:Dummy", parameters });
const element = (section: "resources" | "constraints", xml: string): Edit => ({
  type: "set-element",
  section,
  id: null,
  xml,
});
const capacity = { memoryMib: 4000, cpuPercent: 200 };

/** Each builds on the previous ones. */
export const exampleChanges: Record<string, Example> = {
  "a new group": {
    type: "group.create",
    group: {
      name: "Shop",
      description: "网站",
      preferredOwners: ["alpha"],
      resources: [dummy("One", { fake: "two words; a=b" }), dummy("Two")],
    },
  },
  "a second group": { type: "group.create", group: { name: "Plain", resources: [dummy("Only")] } },
  "a resource": { type: "resource.create", group: "Plain", resource: dummy("More") },
  "a resource with signs of the shell": {
    type: "resource.create",
    group: "Shop",
    resource: dummy("Three", { fake: `it's "$HOME"` }),
  },
  "parameters, checks and order": [
    { type: "set-parameters", resource: "One", parameters: { fake: null } },
    { type: "set-parameters", resource: "Two", parameters: { fake: "a b" } },
    { type: "set-timing", resource: "Two", monitorSeconds: 30, pendingTimeoutSeconds: 90 },
    {
      type: "set-restarts",
      resource: "One",
      restarts: { on: "same-node-first", threshold: 5, periodSeconds: 60 },
    },
    { type: "set-start-order", group: "Shop", members: ["Two", "One", "Three"] },
  ],
  "owners, a dependency and a pair": [
    { type: "set-preferred-owners", group: "Shop", owners: ["bravo"] },
    { type: "set-possible-owners", id: "Shop", owners: ["bravo"] },
    { type: "add-dependency", resource: "Three", on: "Plain" },
    { type: "set-standby-partner", group: "Shop", partner: "Plain" },
  ],
  "priorities and capacities": [
    { type: "set-capacity", node: "alpha", capacity },
    { type: "set-priority", group: "Shop", priority: 5, needs: { memoryMib: 100, cpuPercent: 0 } },
  ],
  "another group and new names": [
    { type: "change-group", resource: "One", group: "Plain", before: "Only" },
    { type: "rename", id: "Shop", name: "Store" },
    { type: "rename", id: "Two", name: "Second" },
  ],
  "failback hours and fencing": [
    { type: "set-failback", group: "Store", failback: { when: "between", fromHour: 22, toHour: 5 } },
    { type: "set-fence-delay", device: "power-switch", delay: { node: "bravo", seconds: 1 } },
    { type: "set-fencing-levels", node: "alpha", levels: [["power-switch"]] },
  ],
  "a promotable clone with rules": [
    element(
      "resources",
      `<clone id="Roles"><meta_attributes id="r"><nvpair id="r1" name="promotable" value="true"/></meta_attributes>
      <primitive id="Role" class="ocf" provider="pacemaker" type="Stateful"><operations><op id="r2" name="monitor" interval="10s" timeout="60s"/></operations></primitive></clone>`,
    ),
    element(
      "constraints",
      '<rsc_colocation id="near" rsc="Store" with-rsc="Roles" with-rsc-role="Promoted" score="-5"/>',
    ),
    element(
      "constraints",
      '<rsc_order id="later" first="Roles" first-action="promote" then="Store" then-action="start" kind="Optional"/>',
    ),
  ],
  "a paused node": { type: "node.pause", node: "alpha" },
  "a resumed node": { type: "node.resume", node: "alpha" },
  maintenance: { type: "cluster.maintenance", on: true },
  "the end of maintenance": { type: "cluster.maintenance", on: false },
  "a deleted resource": { type: "resource.delete", resource: "One" },
  "a deleted group": { type: "group.delete", group: "Store", resources: ["Second", "Three"] },
};
