import { isDeepStrictEqual } from "node:util";
import { fenceDeviceProperties } from "@/compiler/editing/fence-devices";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import {
  type FenceDeviceProperties,
  type FenceTest,
  fenceTestSchema,
  type ShownFenceTest,
} from "@/protocol/fencing";
import { decidedIn } from "@/server/clusters/decided";
import { provenByFencing } from "@/server/clusters/fencing-proof";
import type { Database } from "@/server/database/database";

interface Kept {
  test: FenceTest;
  /** The device as it was then. */
  tested: unknown;
}

/** What came of asking the fence devices last: in the database, and at hand for the live state. */
export class FenceTests {
  readonly #kept = new Map<string, Map<string, Kept>>();
  /** Cluster id → when its definition last changed. */
  readonly #changedAt = new Map<string, number>();
  /** Clusters whose proof is being stored: new states arrive before the database answers. */
  readonly #learning = new Set<string>();

  constructor(private readonly database: Database) {}

  /** Once, before the first state is merged. */
  async load(): Promise<void> {
    const changes = await this.database.prisma.definitionRevision.groupBy({
      by: ["clusterId"],
      _max: { at: true },
    });
    for (const { clusterId, _max } of changes) this.changed(clusterId, _max.at?.getTime() ?? 0);
    for (const row of await this.database.prisma.fenceTest.findMany()) {
      const { at, by, answers } = row;
      const test = fenceTestSchema.safeParse({ at: at.getTime(), by, answers });
      // One that another version kept in a form of its own counts as none.
      if (test.success) this.#keep(row.clusterId, row.device, { test: test.data, tested: row.tested });
    }
  }

  async record(clusterId: string, definition: Definition, device: string, test: FenceTest): Promise<void> {
    this.database.require();
    const tested = testedPart(fenceDeviceProperties(definition, device));
    const row = { tested: tested as object, at: new Date(test.at), by: test.by, answers: test.answers };
    await this.database.prisma.fenceTest.upsert({
      where: { clusterId_device: { clusterId, device } },
      create: { clusterId, device, ...row },
      update: row,
    });
    this.#keep(clusterId, device, { test, tested });
  }

  /** The definition changed: earlier fencing proves nothing about the devices as they are now. */
  changed(clusterId: string, at: number): void {
    this.#changedAt.set(clusterId, at);
  }

  /** Stores which devices the cluster's own fencing has proved to work. Returns whether any is new. */
  async learn(clusterId: string, definition: Definition, state: ClusterState): Promise<boolean> {
    const proven = provenByFencing(state, this.#changedAt.get(clusterId) ?? 0);
    if (proven.length === 0 || this.#learning.has(clusterId)) return false;
    this.#learning.add(clusterId);
    try {
      for (const { device, test } of proven) await this.record(clusterId, definition, device, test);
      return true;
    } finally {
      this.#learning.delete(clusterId);
    }
  }

  /** Its secrets are others now: what it answered with the old ones says nothing. */
  async forget(clusterId: string, device: string): Promise<void> {
    this.database.require();
    await this.database.prisma.fenceTest.deleteMany({ where: { clusterId, device } });
    this.#kept.get(clusterId)?.delete(device);
  }

  forgetCluster(clusterId: string): void {
    this.#kept.delete(clusterId);
    this.#changedAt.delete(clusterId);
  }

  /** Of each device of a definition that was ever tested. */
  of(clusterId: string, definition: Definition): Record<string, ShownFenceTest> {
    const kept = this.#kept.get(clusterId);
    return Object.fromEntries(
      decidedIn(definition).fenceDevices.flatMap((device) => {
        const found = kept?.get(device.name);
        if (!found) return [];
        const current = isDeepStrictEqual(found.tested, testedPart(device));
        return [[device.name, { ...found.test, current }]];
      }),
    );
  }

  #keep(clusterId: string, device: string, kept: Kept): void {
    const tests = this.#kept.get(clusterId) ?? new Map<string, Kept>();
    this.#kept.set(clusterId, tests.set(device, kept));
  }
}

/** What a test is of: when one of these changes, it must be tested again. As JSON has it, so that it compares. */
function testedPart({ fenceType, parameters, secretParameters, plugs }: FenceDeviceProperties): unknown {
  return JSON.parse(JSON.stringify({ fenceType, parameters, secretParameters, plugs }));
}
