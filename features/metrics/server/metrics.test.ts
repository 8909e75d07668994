import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { DISK, ScrapedConsole } from "@/features/metrics/testing/scraped-console";
import { eventually } from "@/server/testing/console-under-test";

const viewer = { console: "viewer", clusters: {} };

describe("what Prometheus reads", { timeout: 60_000 }, () => {
  let scraped: ScrapedConsole;
  let token: string;
  beforeAll(async () => {
    scraped = await ScrapedConsole.start();
    token = await scraped.token(viewer);
  }, 60_000);
  afterAll(() => scraped?.stop());

  const read = (headers: Record<string, string>) => fetch(`${scraped.tested.url}/metrics`, { headers });
  const linesFor = async (secret: string) =>
    (await (await read({ authorization: `Bearer ${secret}` })).text()).split("\n");
  /** Value by labels, as the text has them. */
  const series = async (name: string, secret = token) =>
    Object.fromEntries(
      (await linesFor(secret)).flatMap((line) => {
        const [, found, labels = "", value = ""] = /^(\w+)(?:\{(.*)\})? (\S+)$/.exec(line) ?? [];
        return found === name ? [[labels, Number(value)]] : [];
      }),
    );
  /** The labels of the series that are 1. */
  const seriesAt1 = async (name: string) =>
    Object.entries(await series(name)).flatMap(([labels, value]) => (value === 1 ? [labels] : []));

  it("is refused without a token, and with one that is wrong", async () => {
    for (const headers of [{}, { authorization: "Bearer wrong" }, { authorization: "Basic eDp4" }]) {
      const answer = await read(headers as Record<string, string>);
      expect(answer.status).toBe(401);
      expect(await answer.text()).not.toContain("understudy_");
    }
  });

  it("has the type of Prometheus' format, and the console's version and process", async () => {
    const answer = await read({ authorization: `Bearer ${token}` });
    expect([answer.status, answer.headers.get("content-type")]).toEqual([
      ...[200, "text/plain; version=0.0.4; charset=utf-8"],
    ]);
    expect(await series("understudy_console_info")).toEqual({ 'version="test"': 1 });
    expect((await series("process_resident_memory_bytes"))[""]).toBeGreaterThan(1_000_000);
    expect((await series("process_cpu_seconds_total"))[""]).toBeGreaterThan(0);
  });

  it("contains everything that is broken", async () => {
    await eventually("the cluster counts as down", async () =>
      (await seriesAt1("understudy_cluster_state")).includes('cluster="Shop",state="down"'),
    );
    expect(await seriesAt1("understudy_group_down")).toEqual(['cluster="Shop",group="Web"']);
    expect(await seriesAt1("understudy_node_state")).toContain('cluster="Shop",node="beta",state="down"');
    expect(await seriesAt1("understudy_group_state")).toContain('cluster="Shop",group="Web",state="offline"');
    expect(await seriesAt1("understudy_group_owner")).toEqual(['cluster="Shop",group="Data",node="alpha"']);
    const devices = await seriesAt1("understudy_fence_device_state");
    expect(devices).toContain('cluster="Shop",device="Power",state="untested"');
    expect(devices).toContain('cluster="Shop",device="Spare",state="failed"');
    const items = await series("understudy_attention_items");
    expect(items['cluster="Shop",level="down"']).toBeGreaterThan(0);
  });

  it("says which services answer, and which clusters are in a maintenance window", async () => {
    await eventually("Data answers", async () =>
      (await seriesAt1("understudy_service_up")).includes('cluster="Shop",group="Data"'),
    );
    expect(await seriesAt1("understudy_maintenance_window")).toEqual([]);
    const windows = `/api/v1/clusters/${scraped.shopId}/maintenance-windows`;
    await scraped.tested.call("POST", windows, scraped.owner, { minutes: 5 });
    expect(await seriesAt1("understudy_maintenance_window")).toEqual(['cluster="Shop"']);
  });

  it("escapes texts of users", async () => {
    const escaped = DISK.replaceAll("\\", "\\\\").replaceAll('"', '\\"');
    expect(await seriesAt1("understudy_replicated_disk_state")).toContain(
      `cluster="Shop",resource="Disk",disk="${escaped}",state="alone"`,
    );
  });

  it("says unknown, or nothing, about a cluster without a connected agent", async () => {
    expect(await seriesAt1("understudy_cluster_state")).toContain('cluster="Silent",state="unknown"');
    const known = (await linesFor(token)).filter(
      (line) => line.includes("Silent") && line.endsWith(" 1") && !/state="(unknown|silent)"/.test(line),
    );
    expect(known.filter((line) => !line.startsWith("understudy_attention_items"))).toEqual([]);
    for (const name of [
      "cluster_quorate",
      "cluster_survives_failures",
      "group_down",
      "agent_report_age_seconds",
    ])
      expect(Object.keys(await series(`understudy_${name}`)).join()).not.toContain("Silent");
  });

  it("has the age of each agent's last report", async () => {
    const age = await series("understudy_agent_report_age_seconds");
    expect(Object.keys(age)).toEqual(['cluster="Shop",server="alpha"']);
    expect(Object.values(age)[0]).toBeLessThan(2.5);
  });

  it("has only the clusters that the token may see", async () => {
    const one = await scraped.token({ console: null, clusters: { [scraped.silentId]: "viewer" } });
    const states = Object.keys(await series("understudy_cluster_state", one));
    expect(states).toContain('cluster="Silent",state="unknown"');
    expect(states.join()).not.toContain("Shop");
    expect(Object.keys(await series("understudy_agent_state", one)).join()).not.toContain('"alpha"');
  });
});
