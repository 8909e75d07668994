import { expect, it } from "vitest";
import { withMaintenance } from "@/compiler/editing/maintenance";
import { shopDefinition } from "@/compiler/editing/testing/shop-definition";
import { maintenanceSchedule } from "@/features/maintenance-windows/server/maintenance-mode";
import type { StoredWindow } from "@/features/maintenance-windows/server/window-store";
import { problemError } from "@/protocol/phrase";
import { MINUTE, schedulerScene } from "@/server/schedule/testing/scheduler-scene";

/** Windows of ten minutes that begin at these minutes. The cluster obeys requests while `works`. */
async function scene(...starts: number[]) {
  const { world, parts, start, atMinutes, shown } = schedulerScene();
  const windows = starts.map((minute) => {
    const times = { from: minute * MINUTE, to: (minute + 10) * MINUTE };
    return { id: `w${minute}`, clusterId: "c", ...times, by: "ann", pending: "begin" } as StoredWindow;
  });
  const pending = () => windows.map((window) => window.pending);
  const cluster = { isOn: false, works: true, requests: [] as string[] };
  function setMaintenance(on: boolean) {
    cluster.isOn = on;
    world.definition = withMaintenance(shopDefinition(), null, on);
  }
  setMaintenance(false);
  world.onRequest = (request, by) => {
    const on = "on" in request && request.on === true;
    cluster.requests.push(`${on ? "begin" : "end"} by ${by}, pending ${pending().find(Boolean)}`);
    if (cluster.works) setMaintenance(on);
  };
  await start(
    maintenanceSchedule(parts, {
      recent: () => windows,
      planned: () => [],
      dropPlanned: async () => 0,
      async setPending(window, step) {
        window.pending = step;
      },
    }),
  );
  return { world, cluster, pending, setMaintenance, atMinutes, shown };
}

const [BEGIN, END] = ["begin by ann, pending end", "end by (maintenance window), pending end"];

it("keeps the maintenance from its start to its end, although the creator has lost the role meanwhile", async () => {
  const { world, cluster, pending, atMinutes } = await scene(1);
  await atMinutes(0);
  expect(cluster.isOn).toBe(false);
  await atMinutes(1);
  world.hasRole = false;
  await atMinutes(10);
  expect(cluster.isOn).toBe(true);
  await atMinutes(11, 12);
  expect([cluster.requests, pending()]).toEqual([[BEGIN, END], [null]]);
});

it("begins no maintenance for a creator without the role, and says so", async () => {
  const { world, cluster, pending, atMinutes, shown } = await scene(0);
  world.hasRole = false;
  await atMinutes(0, 1);
  expect([cluster.requests, pending()]).toEqual([[], [null]]);
  expect(shown()).toEqual([["attention.not-run-windows", "access.refused-cluster"]]);
});

it("begins nothing if the console was off until its end", async () => {
  const { cluster, pending, atMinutes, shown } = await scene(0);
  await atMinutes(10);
  expect([cluster.requests, pending()]).toEqual([[], [null]]);
  expect(shown()).toEqual([["attention.not-run-windows", "schedule.late"]]);
});

it("begins after a temporary refusal", async () => {
  const { world, cluster, atMinutes } = await scene(0);
  const { onRequest } = world;
  world.onRequest = () => {
    throw problemError({ code: "database.down" });
  };
  await atMinutes(0);
  world.onRequest = onRequest;
  await atMinutes(1);
  expect(cluster.requests).toEqual([BEGIN]);
});

it("leaves a maintenance alone that a user began", async () => {
  const { cluster, setMaintenance, atMinutes, shown } = await scene(0);
  setMaintenance(true);
  await atMinutes(0, 10, 11);
  expect([cluster.requests, shown()]).toEqual([[], []]);
});

it("gives up a maintenance that a user ended", async () => {
  const { cluster, setMaintenance, atMinutes } = await scene(0);
  await atMinutes(0);
  setMaintenance(false);
  await atMinutes(1);
  setMaintenance(true);
  await atMinutes(10);
  expect(cluster.requests).toEqual([BEGIN]);
});

it("begins after the window before it has ended its maintenance", async () => {
  const { cluster, atMinutes } = await scene(0, 10);
  await atMinutes(0, 10, 11, 20);
  expect(cluster.requests).toEqual([BEGIN, END, BEGIN, END]);
});

it("retries an end that failed, with growing pauses", async () => {
  const { cluster, atMinutes } = await scene(0);
  await atMinutes(0);
  cluster.works = false;
  await atMinutes(10, 10.5, 11, 12);
  expect(cluster.requests).toEqual([BEGIN, END, END]);
  cluster.works = true;
  await atMinutes(13);
  expect(cluster.isOn).toBe(false);
});
