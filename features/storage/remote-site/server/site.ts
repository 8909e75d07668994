import { setTimeout as pause } from "node:timers/promises";
import { type ClusterDisk, clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { settingsOf, withDiskSettings } from "@/compiler/editing/disk-settings";
import { withSiteTickets } from "@/features/storage/remote-site/compiler/site-tickets";
import {
  destinationOf,
  type FilesTerm,
  type Link,
  remoteSiteJob,
} from "@/features/storage/remote-site/protocol";
import { requireApprovalOfBoth } from "@/features/storage/remote-site/server/require-approval";
import { peersOf } from "@/features/storage/remote-site/server/site-peers";
import type { Definition } from "@/protocol/definition";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { commandNode } from "@/server/operations/engine/command-node";
import { type ClusterParts, commander, connectedNodes } from "@/server/operations/engine/commander";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { changeAtOnce } from "@/server/operations/steps/change-at-once";
import { type DiskName, findDisk, findMountedDisk } from "@/server/operations/steps/find-disk";
import { turnResources } from "@/server/operations/steps/turn-resources";

const DISK_RETURNS_MS = 120_000;

/** One end of a link, with the steps that operations take there. `link` has the role with which the operation began or was resumed. */
export class Site<Parts extends ClusterParts = ExecutorParts> {
  constructor(
    private readonly run: OperationRun,
    private readonly parts: Parts,
    private readonly place: { clusterId: string; definition: Definition; disk: ClusterDisk },
    public link: Link,
  ) {}

  static async find<Parts extends ClusterParts>(
    run: OperationRun,
    parts: Parts,
    { clusterId, resource }: DiskName,
  ): Promise<Site<Parts>> {
    const found = await findDisk(parts, { clusterId, resource });
    const link = settingsOf(found.disk, remoteSiteJob);
    if (!link) throw problemError({ code: "site.not-linked", params: { disk: resource } });
    return new Site(run, parts, { clusterId, ...found }, link);
  }

  static allOf<Parts extends ClusterParts>(
    run: OperationRun,
    parts: Parts,
    clusterId: string,
    definition: Definition,
  ): Site<Parts>[] {
    return clusterDisksOf(definition).flatMap((disk) => {
      const link = settingsOf(disk, remoteSiteJob);
      return link ? [new Site(run, parts, { clusterId, definition, disk }, link)] : [];
    });
  }

  get resource(): string {
    return this.place.disk.resource;
  }

  get name(): string {
    return this.place.definition.name;
  }

  /** By its definition, so also while it does not answer. */
  get peerRole(): Link["role"] | undefined {
    return this.parts.stateOf(this.link.peerClusterId)?.remoteLinks.find(({ id }) => id === this.link.id)
      ?.role;
  }

  /** The other end; null: its cluster does not answer, or no longer has the link. */
  async peer({ waits = true } = {}): Promise<Site<Parts> | null> {
    const { peerClusterId: clusterId, id } = this.link;
    if (waits) await this.#awaitViewOfPeer();
    if (!this.parts.stateOf(clusterId)?.seenBy) return null;
    const { definition } = await this.parts.definitions.load(clusterId);
    const disk = clusterDisksOf(definition).find((each) => {
      const link = settingsOf(each, remoteSiteJob);
      return link?.id === id && link.peerClusterId === this.place.clusterId;
    });
    return disk ? Site.find(this.run, this.parts, { clusterId, resource: disk.resource }) : null;
  }

  /** A takeover from a site whose view is only overdue would leave two active sites (L3). */
  async #awaitViewOfPeer(): Promise<void> {
    const state = () => this.parts.stateOf(this.link.peerClusterId);
    if (state()?.seenBy) return;
    await this.run.check(phrase("step.wait-known"), {}, async () => {
      await commandNode(state).catch(() => null);
      if (state()?.seenBy) return { state: "succeeded", finding: null };
      return { state: "warning", finding: phrase("site.peer-silent") };
    });
  }

  async requirePeer(): Promise<Site<Parts>> {
    const peer = await this.peer();
    if (!peer) throw problemError({ code: "site.peer-unreachable" });
    return peer;
  }

  /** Refuses a takeover if only the other site requires a second person for it. */
  requireApprovalOfPeer(): void {
    const { parts, place, link } = this;
    requireApprovalOfBoth(
      parts.stateOf(place.clusterId),
      parts.stateOf(link.peerClusterId),
      "take-over-site",
    );
  }

  /** Only a transfer can be cancelled. */
  turnServices(this: Site, to: "online" | "offline", services = this.place.disk.services): Promise<void> {
    return this.run.complete(() => turnResources(this.run, this.parts, this.place.clusterId, services, to));
  }

  /** Brings online the services that were not taken offline when the operation began. */
  restoreServices(this: Site): Promise<void> {
    const { definition, disk } = this.place;
    const wanted = groupsOf(definition)
      .flatMap(({ resources }) => resources)
      .filter(({ name, online }) => online && disk.services.includes(name))
      .map(({ name }) => name);
    return this.turnServices("online", wanted);
  }

  /** Lets the services run until the cluster stops. */
  async grantTicket(): Promise<void> {
    const on = await commander(this.run, this.parts, await this.parts.definitions.load(this.place.clusterId));
    await this.run.task(on, "remote-site.grant", { id: this.link.id });
  }

  /** Only a standby accepts copies. null: the link ends. `isAlone`: it has no standby that could take over. */
  async setRole(role: Link["role"] | null, { isAlone = false } = {}): Promise<void> {
    const { run, link } = this;
    const {
      clusterId,
      disk: { resource },
    } = this.place;
    await this.acceptCopies(role === "standby");
    const asksFirst = role === "active" && !isAlone;
    if (asksFirst) await this.grantTicket();
    await changeAtOnce(run, this.parts, {
      clusterId,
      reason: revisionReason(`revised.site-${role ?? "removed"}`, { resource }),
      change: (before) =>
        withSiteTickets(
          withDiskSettings(
            before,
            resource,
            remoteSiteJob,
            role && { ...link, role, asksFirst, term: run.id },
          ),
        ),
    });
    if (role !== null) return;
    for (const node of this.#connected) await run.task(node, "remote-site.forget", this.#ofLink);
  }

  /** Lists the other site's nodes as they are now, and accepts only their keys. `before`: its definition before a change. */
  async learnNodesOf(other: Site<Parts>, before = other.place.definition): Promise<void> {
    const { run, link, resource } = this;
    const port = link.peers[0]?.port ?? 22;
    const peers = await peersOf(
      run,
      other.place.definition,
      { id: link.id, port },
      { peers: link.peers, before },
    );
    if (JSON.stringify(peers) === JSON.stringify(link.peers)) return;
    this.link = { ...link, peers };
    await this.acceptCopies(link.role === "standby");
    await changeAtOnce(run, this.parts, {
      clusterId: this.place.clusterId,
      reason: revisionReason("revised.site-nodes", { site: other.name }),
      change(definition) {
        const disk = clusterDisksOf(definition).find((each) => each.resource === resource);
        const now = disk && settingsOf(disk, remoteSiteJob);
        return now ? withDiskSettings(definition, resource, remoteSiteJob, { ...now, peers }) : definition;
      },
    });
  }

  async readRole(): Promise<Link["role"]> {
    const { run, parts, place, resource } = this;
    return (await Site.find(run, parts, { clusterId: place.clusterId, resource })).link.role;
  }

  /** null: no term was recorded yet. */
  async readTerm(): Promise<FilesTerm | null> {
    const owner = await this.owner();
    return (await this.run.task(owner, "remote-site.read-term", this.#ofLink)).files;
  }

  async isHalfApplied(): Promise<boolean> {
    const owner = await this.owner();
    return (await this.run.task(owner, "remote-site.read-term", this.#ofLink)).isHalfApplied ?? false;
  }

  async writeTerm(files: FilesTerm): Promise<void> {
    const owner = await this.owner();
    await this.run.task(owner, "remote-site.write-term", { ...this.#ofLink, files });
  }

  /**
   * A node that is off is left out, because a switch must also work in an emergency. `from`: the addresses that keys may be used
   * from; `as-before` does not narrow keys that work from any address.
   */
  async acceptCopies(accepts: boolean, from: "own" | "any" | "as-before" = "as-before"): Promise<void> {
    const { run } = this;
    const peers = accepts ? this.link.peers : [];
    const keys = peers.map(({ publicKey }) => publicKey);
    const limit = from === "any" ? {} : { hosts: peers.map(({ host }) => host), narrows: from === "own" };
    for (const node of this.#connected)
      await run.task(node, "remote-site.authorize", {
        ...this.#ofLink,
        keys,
        ...limit,
      });
  }

  /** Limits the sender's keys to its addresses, unless its connections then fail, as they do behind NAT. */
  async admit(sender: Site<Parts>): Promise<void> {
    await this.acceptCopies(true, "own");
    if (
      await sender.#checkWayToPeer().then(
        () => true,
        () => false,
      )
    )
      return;
    await this.acceptCopies(true, "any");
    await sender.#checkWayToPeer().catch(async (thrown) => {
      await this.acceptCopies(true, "own");
      throw thrown;
    });
    const warning = phrase("step.site-keys-open", { site: sender.name });
    await this.run.check(warning, {}, async () => ({ state: "warning", finding: null }));
  }

  async #checkWayToPeer(): Promise<void> {
    const { run } = this;
    for (const node of this.#connected)
      await run.step(phrase("step.check-destination", { node: node.name }), { node: node.name }, () =>
        run.task(node, "snapshot.check-destination", { destination: destinationOf(this.link) }, 120),
      );
  }

  /** `key`: tells the transfers of one operation apart. */
  async send(key: string): Promise<void> {
    const { resource } = this.place.disk;
    const owner = await this.owner();
    await this.run.step(phrase("step.send-snapshot", { disk: resource }), { node: owner.name }, () =>
      this.run.job(
        owner,
        "snapshot.send",
        { resource, destination: destinationOf(this.link) },
        { key, cancelled: { leaves: "cancelled.site-transfer", subject: this.name } },
      ),
    );
  }

  /** Keeps the files from being replaced by a copy (L4). */
  async keepFiles(): Promise<void> {
    const { run, resource, name: site } = this;
    const owner = await this.owner();
    const title = phrase("step.keep-files", { site });
    await run.step(title, { node: owner.name }, () =>
      run.task(owner, "remote-site.keep-files", { resource }, 400),
    );
  }

  /** The snapshot before a copy is applied (L4). `isUrgent`: its failure must not prevent a takeover. */
  async setFilesAside({ isUrgent = false } = {}): Promise<void> {
    // The snapshot of the failed attempt has the whole files.
    if (await this.isHalfApplied()) return;
    const { run, resource } = this;
    const owner = await this.owner();
    await run
      .step(phrase("step.take-snapshot"), { node: owner.name }, () =>
        run.task(owner, "snapshot.take", { resource, purpose: "before-switch" }, 400),
      )
      .catch((thrown) => {
        if (!isUrgent) throw thrown;
      });
  }

  /**
   * The services are offline. `term`: of the sender's files; null: unknown, because its site is lost. `links`: the services will
   * not start unless this site becomes the active one, so they may use the copy's own files.
   */
  async applyCopy(term: number | null, { key, links }: { key: string; links: boolean }): Promise<void> {
    const { run } = this;
    const owner = await this.owner();
    const input = {
      ...this.#ofLink,
      ...(term !== null && { term }),
      links,
    };
    await run.step(phrase("step.apply-copy", { site: this.name }), { node: owner.name }, () =>
      run.job(owner, "remote-site.apply-copy", input, { key }),
    );
  }

  async deleteCopies(): Promise<void> {
    const owner = await this.owner();
    await this.run.step(phrase("step.delete-copies", { site: this.name }), { node: owner.name }, () =>
      this.run.job(owner, "remote-site.delete-copies", this.#ofLink),
    );
  }

  /** @throws ProblemError unless the disk is mounted */
  async owner(): Promise<Participant> {
    const {
      clusterId,
      disk: { resource },
    } = this.place;
    return (await findMountedDisk(this.run, this.parts, { clusterId, resource })).owner;
  }

  /** Its node may have restarted with the console. Never throws: the step that needs the disk fails, and rolls back. */
  async awaitDisk(): Promise<void> {
    const until = performance.now() + DISK_RETURNS_MS;
    while (performance.now() < until && !(await this.owner().catch(() => null))) await pause(1000);
  }

  get #connected(): Participant[] {
    return connectedNodes(this.run, this.place.definition);
  }

  get #ofLink() {
    return { id: this.link.id, resource: this.place.disk.resource };
  }
}
