import { expect, type Locator, type Page } from "@playwright/test";
import { chooseFenceAgent } from "@/e2e/choose-fence-agent";
import { type TriedDialog, typed } from "@/e2e/tried-dialog";
import { featureDialogs, featureDialogsElsewhere } from "@/features/testing";
import type { ConsoleState } from "@/protocol/console-state";

const properties = (at: string, fields: number): TriedDialog => ({
  kind: "properties",
  at,
  verb: "Properties",
  commit: "Apply",
  fields,
  async fill(dialog) {
    await dialog.getByLabel("Description").fill("Tried");
    await expect(dialog.getByLabel("Why (kept with the revision)")).toBeVisible();
  },
});
/** What is dangerous wants a reason too. */
const reasoned = (name: string) => async (dialog: Locator) => {
  await dialog.getByLabel("Why (kept with the operation)").fill("Tried");
  await typed(name)(dialog);
};

/** An unused address on the public network of the cluster that the page shows. */
async function freeAddress(page: Page): Promise<string> {
  const id = /clusters\/([0-9a-f-]+)/.exec(page.url())?.[1] ?? "";
  const answer = await page.request.get(new URL("/api/v1/state", page.url()).href);
  const { state } = (await answer.json()) as { state: ConsoleState };
  return (state.clusters[id]?.networks.public?.subnet ?? "").replace(/\d+\/\d+$/, "170");
}

/**
 * Every dialog that a verb opens. components/verb-table/every-dialog-is-tried.test.ts holds it to the verbs: a kind that
 * is neither here nor in {@link triedElsewhere} fails.
 */
export const triedDialogs: Record<string, TriedDialog> = {
  "new group": {
    kind: "new-group",
    at: "groups",
    verb: "New Group",
    commit: "Create",
    fields: 4,
    fill: (dialog) => dialog.getByLabel("Name").fill("Fine"),
  },
  "new resource": {
    kind: "new-resource",
    at: "groups/Web",
    verb: "New Resource",
    commit: "Create",
    fields: 15,
    async fill(dialog, page) {
      await dialog.getByRole("radio", { name: "ocf:heartbeat:IPaddr2" }).check();
      await dialog.getByRole("textbox", { name: "Name *" }).fill("Fine");
      await dialog.getByLabel(/^IP address/).fill(await freeAddress(page));
    },
  },
  "new network": {
    kind: "new-network",
    at: "networks",
    verb: "New Network",
    commit: "Add Network",
    fields: 2,
    fill: (dialog) => dialog.getByLabel("Name").fill("Fine"),
  },
  "remove network": {
    kind: "remove-network",
    at: "networks/private",
    verb: "Delete",
    commit: "Remove Network",
    fields: 1,
  },
  "move group": { kind: "move-group", at: "groups/Web", verb: "Move Group", commit: "Move", fields: 0 },
  "rename resource": {
    kind: "rename",
    at: "resources/Web-Server",
    verb: "Rename",
    commit: "Rename",
    fields: 2,
    fill: (dialog) => dialog.getByLabel("Name").fill("Fine"),
  },
  "change group": {
    kind: "change-group",
    at: "resources/Web-Server",
    verb: "Change Group",
    commit: null,
    fields: 0,
  },
  "delete resource": {
    kind: "delete-resource",
    at: "resources/Web-Server",
    verb: "Delete",
    commit: "Delete resource",
    fields: 1,
  },
  "properties of the cluster": properties("", 29),
  "properties of a node": properties("nodes/alpha", 2),
  "properties of a group": properties("groups/Web", 5),
  "properties of a resource": properties("resources/Web-Address", 20),
  "properties of a network": properties("networks/private", 7),
  revisions: { kind: "revisions", at: "", verb: "Revisions", commit: null, fields: 0 },
  "configure quorum": {
    kind: "configure-quorum",
    at: "",
    verb: "Configure Quorum",
    commit: "Apply",
    fields: 0,
  },
  "detection timing": {
    kind: "detection-timing",
    at: "",
    verb: "Detection Timing",
    commit: "Apply",
    fields: 6,
    async fill(dialog) {
      await dialog.getByRole("radio", { name: /^Custom/ }).check();
      await dialog.getByLabel("Token (ms)").fill("1500");
      await expect(dialog.getByLabel("Why (kept with the revision)")).toBeVisible();
    },
  },
  "what if": { kind: "what-if", at: "", verb: "What If", commit: null, fields: 0 },
  why: { kind: "why", at: "groups/Web", verb: "Why", commit: null, fields: 0 },
  "drain, asked first": {
    kind: "confirm-operation",
    at: "nodes/alpha",
    verb: "Drain",
    commit: "Drain node",
    fields: 0,
  },
  "initiate failure": {
    kind: "fail-resource",
    at: "resources/Web-Server",
    verb: "Initiate Failure",
    commit: null,
    fields: 0,
  },
  evict: {
    kind: "evict-node",
    at: "nodes/alpha",
    verb: "Evict Node",
    commit: "Evict",
    fields: 2,
    fill: reasoned("alpha"),
  },
  fence: {
    kind: "fence-node",
    at: "nodes/alpha",
    verb: "Fence…",
    commit: "Restart Hard",
    fields: 2,
    fill: reasoned("alpha"),
  },
  "new fence device": {
    kind: "new-fence-device",
    at: "fence-devices",
    verb: "New Fence Device",
    commit: "Add Fence Device",
    fields: 6,
    async fill(dialog) {
      await dialog.getByRole("textbox", { name: "Name *" }).fill("Fine");
      await chooseFenceAgent(dialog, "fence_lab");
      await dialog.getByLabel(/^password\b/).fill("any");
      await dialog.getByLabel("Node that is fenced later").selectOption("alpha");
    },
  },
  "properties of a fence device": {
    ...properties("fence-devices/power-switch", 6),
    fill: (dialog) => dialog.getByLabel("Plug of alpha").fill("another"),
  },
  "remove fence device": {
    kind: "remove-fence-device",
    at: "fence-devices/power-switch",
    verb: "Delete",
    commit: "Remove Fence Device",
    fields: 2,
    fill: typed("webpair"),
  },
  "switch fencing": {
    kind: "switch-fencing",
    at: "",
    verb: "Switch Fencing",
    commit: "Switch Fencing Off",
    fields: 2,
    fill: typed("webpair"),
  },
  "second person's approval": {
    kind: "approval",
    at: "",
    verb: "Second Person's Approval",
    commit: "Switch On",
    fields: 1,
  },
  "fencing levels": {
    kind: "fencing-levels",
    at: "nodes/alpha",
    verb: "Fencing Levels",
    commit: "Apply",
    fields: 0,
  },
  "stop cluster": {
    kind: "stop-cluster",
    at: "",
    verb: "Stop Cluster…",
    commit: "Stop",
    fields: 1,
    fill: typed("webpair"),
  },
  "destroy cluster": {
    kind: "destroy-cluster",
    at: "",
    verb: "Destroy Cluster",
    commit: "Destroy",
    fields: 2,
    fill: reasoned("webpair"),
  },
  "join server": {
    kind: "join-server",
    at: "/servers",
    verb: "Join Server",
    commit: "New Join Line",
    fields: 1,
  },
  ...featureDialogs,
};

/** Dialogs whose fields stand on pages or need a scene of their own: where each is tried, as `file › words`. */
export const triedElsewhere: Record<string, string> = {
  "new-cluster": "e2e/create-cluster.e2e.ts › bad answers are refused where they are given",
  "add-node": "e2e/add-node.e2e.ts › becomes a node, and is evicted again",
  "adopt-cluster": "e2e/adopt-cluster.e2e.ts › it is found, understood and taken over",
  "delete-application": "e2e/data-guard.e2e.ts › deleting a part leads to the application",
  "confirm-off": "e2e/fencing.e2e.ts › a person confirms that it is off",
  "replace-server": "e2e/add-node.e2e.ts › it joins as another server and takes its place back",
  "tell-events": "e2e/adopt-cluster.e2e.ts › a cluster made by hand is adopted",
  approvals: "e2e/approval.e2e.ts › what waits is empty, then is approved by a second person",
  emergencies: "e2e/approval.e2e.ts › what waits is empty, then is approved by a second person",
  configuration: "e2e/bad-values.screen.e2e.ts › configuration as XML",
  several: "e2e/choose-several.e2e.ts › several resources are taken offline and brought online",
  validate: "e2e/validate.e2e.ts › a running cluster is validated",
  "forget-server": "e2e/create-cluster.e2e.ts › it is destroyed again with its name typed",
  ...featureDialogsElsewhere,
};
