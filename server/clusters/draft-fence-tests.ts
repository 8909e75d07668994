import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { HOUR_MS } from "@/common/time-units";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { fenceDeviceProperties } from "@/compiler/editing/fence-devices";
import type { Definition, FenceDeviceDefinition, Secrets } from "@/protocol/definition";
import type { FenceTest } from "@/protocol/fencing";

/** Older tests are dropped when the next one is kept. */
const KEPT_MS = HOUR_MS;

interface Draft {
  device: Pick<FenceDeviceDefinition, "type" | "parameters" | "plugs">;
  secrets: string;
  test: FenceTest;
}

/** Tests of fence devices made in the New Cluster wizard, before there is a cluster to keep them with. */
export class DraftFenceTests {
  #drafts: Draft[] = [];

  keep(device: FenceDeviceDefinition, secrets: Secrets[string], test: FenceTest): void {
    const { type, parameters, plugs } = device;
    this.#drafts = this.#drafts.filter((draft) => test.at - draft.test.at < KEPT_MS);
    this.#drafts.push({ device: { type, parameters, plugs }, secrets: digestOf(secrets), test });
  }

  /** Device name → the newest test with the same type, parameters, plugs and secrets. */
  of(definition: Definition, secrets: Secrets): Record<string, FenceTest> {
    const found = fenceDevicesOf(definition).flatMap(({ name }) => {
      const { fenceType, parameters, plugs } = fenceDeviceProperties(definition, name);
      const made = { type: fenceType, parameters, plugs };
      const digest = digestOf(secrets[name] ?? {});
      const draft = this.#drafts.findLast(
        (each) => each.secrets === digest && isDeepStrictEqual(each.device, made),
      );
      return draft ? [[name, draft.test] as const] : [];
    });
    return Object.fromEntries(found);
  }
}

/** Secrets are compared, not kept. */
const digestOf = (secrets: Secrets[string]): string =>
  createHash("sha256")
    .update(JSON.stringify(Object.entries(secrets ?? {}).sort(([a], [b]) => (a < b ? -1 : 1))))
    .digest("hex");
