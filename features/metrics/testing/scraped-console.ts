import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import type { ClusterView } from "@/protocol/cluster-view";
import type { Definition } from "@/protocol/definition";
import { sampleHost, samplePlan, sampleResource, sampleView } from "@/server/clusters/sample-reports";
import { connect } from "@/server/testing/agent-under-test";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

/** A text that Prometheus' format has to escape. */
export const DISK = 'r0 "fast" \\ new';

/**
 * A console with two clusters. In the first, Shop, alpha reports that beta is down, Web is offline, Data runs, one fence device
 * fails and a disk has one copy. No agent of the second, Silent, is connected.
 */
export class ScrapedConsole {
  private constructor(
    readonly tested: ConsoleUnderTest,
    readonly owner: string,
    readonly shopId: string,
    readonly silentId: string,
    private readonly disconnect: () => void,
  ) {}

  static async start(): Promise<ScrapedConsole> {
    const tested = await ConsoleUnderTest.start({ UNDERSTUDY_CHECK_NETWORKS: "127.0.0.1/32" });
    const owner = await tested.signIn();
    const definition = brokenDefinition();
    const { clusterId, identities } = await joinedCluster(tested, owner, { definition });
    const silent = await joinedCluster(tested, owner, {
      definition: { ...definition, name: "Silent" },
      hostPrefix: "other-",
    });
    const socket = await connect(
      tested.agentPort,
      tested.parts.authority.certificatePem,
      identities[0] ?? {},
    );
    await socket.timeout(5000).emitWithAck("report", { sequence: 1, host: brokenHost(), view: brokenView() });
    // The console's own port stands in for the service of Data.
    const check = {
      enabled: true,
      address: "127.0.0.1",
      port: Number(new URL(tested.url).port),
      path: null,
      everySeconds: 1,
    };
    await tested.call("PUT", `/api/v1/clusters/${clusterId}/groups/Data/service-check`, owner, check);
    const pulse = setInterval(() => socket.emit("pulse", { at: Date.now(), reportSequence: 1 }), 300);
    return new ScrapedConsole(tested, owner, clusterId, silent.clusterId, () => {
      clearInterval(pulse);
      socket.close();
    });
  }

  /** The secret of a service's token. */
  async token(rights: object): Promise<string> {
    await this.tested.confirmAll();
    const name = `prometheus-${Math.random().toString(36).slice(2, 10)}`;
    const asked = { name, rights, dangerous: false, validDays: 1 };
    const { body } = await this.tested.call("POST", "/api/v1/service-tokens", this.owner, asked);
    return String(body.secret);
  }

  async stop(): Promise<void> {
    this.disconnect();
    await this.tested.stop();
  }
}

function brokenDefinition(): Definition {
  const { fencing, groups } = samplePlan;
  const spare = fencing.devices.map((device) => ({ ...device, name: "Spare" }));
  const disk = { name: "Disk", type: "ocf:linbit:drbd", parameters: { drbd_resource: DISK } };
  const address = { name: "Loopback", type: "ocf:heartbeat:IPaddr2", parameters: { ip: "127.0.0.1" } };
  return definitionOfPlan(
    clusterPlanSchema.parse({
      ...samplePlan,
      fencing: { ...fencing, devices: [...fencing.devices, ...spare] },
      groups: [...groups, { name: "Data", resources: [disk, address] }],
    }),
  );
}

const brokenHost = () => ({
  ...sampleHost(1),
  drbd: [
    {
      resource: DISK,
      volume: 0,
      role: "Primary",
      disk: "UpToDate",
      generation: null,
      peers: [{ connection: "Connecting", replication: "Off", disk: "DUnknown", behindKib: null }],
    },
  ],
});

function brokenView(): ClusterView {
  const view = sampleView(1);
  if (!view.membership || !view.pacemaker) throw new Error("the sample has no view");
  const { nodes } = view.pacemaker;
  return {
    ...view,
    membership: { ...view.membership, members: [1] },
    pacemaker: {
      ...view.pacemaker,
      nodes: nodes.map((node) => (node.name === "beta" ? { ...node, online: false } : node)),
      resources: [
        sampleResource("Address", null),
        { ...sampleResource("Disk", "alpha"), type: "ocf:linbit:drbd", group: "Data" },
        { ...sampleResource("Loopback", "alpha"), group: "Data" },
        sampleResource("Power", "alpha"),
        { ...sampleResource("Power", "alpha"), name: "Spare", blocked: true },
      ],
    },
  };
}
