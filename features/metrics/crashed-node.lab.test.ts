import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { PrometheusUnderTest } from "@/features/metrics/testing/prometheus-under-test";
import { prometheusFolder } from "@/lab/prometheus";
import { makeWebCluster, openStand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

const programs = prometheusFolder() ?? "";

it.runIf(programs !== "")(
  "Prometheus fires the shipped alert for a crashed node, but not in a maintenance window",
  async () => {
    const stand = await openStand({ name: `metrics-${process.pid}`, servers: 2, checksServices: true });
    onTestFinished(() => stand.close());
    const { id } = await makeWebCluster(stand, { name: "webpair", hosts: ["alpha", "bravo"] });
    await stand.client.call("confirmPassword", { body: { password: stand.console.password } });
    const { secret: token } = await stand.client.call("createServiceToken", {
      body: {
        name: "prometheus",
        rights: { console: "viewer", clusters: {} },
        dangerous: false,
        validDays: 1,
      },
    });
    const rules = readFileSync("docs/monitoring/alerts.yaml", "utf8");
    const prometheus = await PrometheusUnderTest.start(programs, {
      console: new URL(stand.console.url).host,
      token,
      rules,
    });
    onTestFinished(() => prometheus.stop());
    const found = (query: string) => until(query, 120, async () => (await prometheus.query(query))[0]);
    await found('understudy_service_up{group="Web"} == 1');
    await found("absent(ALERTS)");

    // Fencing switches the server on again. It must stay out of the cluster for the alert's minute.
    const lost = stand.lab.host((await stand.client.state()).clusters[id]?.groups.Web?.owner ?? "");
    await lost.run(["systemctl", "disable", "corosync", "pacemaker"]);
    await lost.crash();
    const { metric } = await found('ALERTS{alertname="UnderstudyNodeDown", alertstate="firing"}');
    expect(metric).toMatchObject({ cluster: "webpair", node: lost.name });
    await found('understudy_service_availability_ratio{group="Web", period="1d"} < 1');

    await stand.client.call("addMaintenanceWindow", { params: { id }, body: { minutes: 5 } });
    await found("absent(ALERTS)");
  },
  400_000,
);
