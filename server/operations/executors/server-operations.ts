import type { FenceTest } from "@/protocol/fencing";
import type { HostReport } from "@/protocol/host-report";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import type { DraftFenceTests } from "@/server/clusters/draft-fence-tests";
import type { NodeSettings } from "@/server/operations/engine/node-settings";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";
import { installMissing } from "@/server/operations/executors/create-cluster";
import { checkFenceDevices } from "@/server/operations/steps/check-fence-devices";

export interface ServerParts {
  /** @throws ProblemError `server.unknown` */
  participant(serverId: string): Participant;
  /** How far a server's clock is off, as its connection measured it; null: not heard yet. */
  clockOf(serverId: string): HostReport["clock"] | null;
}

/** A server's report made now, with its clock as the connection last measured it: a task cannot. */
export async function freshReport(
  run: OperationRun,
  server: Participant,
  parts: Pick<ServerParts, "clockOf">,
): Promise<HostReport> {
  const report = await run.task(server, "host.report", {}, 15);
  return { ...report, clock: parts.clockOf(server.serverId) ?? report.clock };
}

/** packages.install: what each server lacks, from its own package sources. */
export async function installPackages(
  run: OperationRun,
  request: RequestOf<"packages.install">,
  parts: ServerParts,
): Promise<void> {
  await settleAll(
    request.serverIds.map((serverId) =>
      installMissing(run, parts.participant(serverId), request.enableRepository),
    ),
  );
}

/** fencing.check: every device asked for the power of each plug, from every server. Switches nothing. */
export async function checkFencing(
  run: OperationRun,
  request: RequestOf<"fencing.check">,
  parts: ServerParts & {
    nodeSettings: readonly NodeSettings[];
    secretsOf(clusterId: string): Promise<RequestOf<"fencing.check">["secrets"]>;
    /** Keeps the result until a cluster is created with this device. */
    keepFenceCheck: DraftFenceTests["keep"];
  },
): Promise<void> {
  const known = request.clusterId ? await parts.secretsOf(request.clusterId) : {};
  const nodes = request.serverIds.map((serverId) => parts.participant(serverId));
  await checkFenceDevices(run, parts, request.devices, { ...known, ...request.secrets }, nodes);
  const asks = request.devices.flatMap((device) =>
    nodes.flatMap((node) =>
      Object.entries(device.plugs).map(([target, plug]) => ({ device, node, target, plug })),
    ),
  );
  const answers = new Map<string, FenceTest["answers"]>(request.devices.map(({ name }) => [name, []]));
  const outcomes = await Promise.allSettled(
    asks.map(({ device, node, target, plug }) => {
      const title = phrase("step.fence-check", { device: device.name, node: node.name, plug });
      return run.step(title, { node: node.name, section: phrase("section.fencing") }, async () => {
        const { power, tookMs } = await run.task(node, "fence-device.check", {
          type: device.type,
          parameters: device.parameters,
          secretParameters: { ...known[device.name], ...request.secrets[device.name] },
          plug,
        });
        if (power === "unknown") throw powerUnknown(device.name, plug);
        answers.get(device.name)?.push({ from: node.name, target, power, text: "", tookMs });
      });
    }),
  );
  const failed = outcomes.filter(({ status }) => status === "rejected").length;
  if (failed === 0) {
    for (const device of request.devices) {
      const test = { at: Date.now(), by: run.user, answers: answers.get(device.name) ?? [] };
      parts.keepFenceCheck(device, request.secrets[device.name] ?? {}, test);
    }
    return;
  }
  throw problemError({ code: "fencing.check-failed", params: { failed, asked: asks.length } });
}

const powerUnknown = (device: string, plug: string) =>
  problemError({ code: "fencing.power-unknown", params: { device, plug } });
