import { describe, expect, it, onTestFinished } from "vitest";
import { LabIdentityProvider } from "@/lab/stand/identity-provider";
import { browserToConsole, consoleToBrowser } from "@/protocol/browser-messages";
import { messageRules } from "@/server/access/access-table";
import { consoleWithEveryone, everyone, people, ranks } from "@/server/access/testing/console-with-everyone";
import { openLive } from "@/server/http/testing/open-live";
import { eventually } from "@/server/testing/console-under-test";

describe("the live socket", { timeout: 120_000 }, () => {
  const scene = consoleWithEveryone(LabIdentityProvider.start);

  it("has a line in the table for every message, both ways", () => {
    expect(Object.keys(messageRules).sort()).toEqual(
      [...Object.keys(consoleToBrowser), ...Object.keys(browserToConsole)].sort(),
    );
  });

  it.each(people)(
    "tells %s what that one may see, in every message, and takes what the table names",
    async (who) => {
      const socket = openLive(scene.tested.url, { cookie: scene.cookies[who] ?? "" });
      onTestFinished(() => void socket.close());
      // biome-ignore lint/suspicious/noExplicitAny: what comes is what is tested
      const told: Record<string, any[]> = {};
      const order: string[] = [];
      socket.onAny((event, message) => {
        order.push(event);
        told[event] = [...(told[event] ?? []), message];
      });
      const up = await new Promise<boolean>((resolve) => {
        socket.once("snapshot", () => resolve(true));
        socket.once("connect_error", () => resolve(false));
      });
      expect(up).toBe(who !== "nobody");
      if (!up) return;
      const all = ranks[who]?.all !== -1;
      const mine = all
        ? [scene.known.clusterId, scene.other]
        : Object.keys(everyone[who]?.(scene.known.clusterId, scene.other).clusters ?? {});
      const servers = Object.values(scene.tested.parts.live.current.servers)
        .filter(({ clusterId }) => all || mine.includes(clusterId ?? ""))
        .map(({ id }) => id);
      const check = (snapshot: unknown) => {
        const { state, you } = consoleToBrowser.snapshot.parse(snapshot);
        expect(Object.keys(state.clusters).sort()).toEqual([...mine].sort());
        expect(Object.keys(state.servers).sort()).toEqual([...servers].sort());
        for (const { clusterId } of Object.values(state.operations))
          expect(all || mine.includes(clusterId ?? "")).toBe(true);
        expect(you.user.name).toBe(who);
      };
      check(told.snapshot?.[0]);
      // At once: the snapshot has only when each agent was heard at its last change.
      await eventually("a second message", () => order[1]);
      expect(order.slice(0, 2)).toEqual(["snapshot", "pulse"]);
      const { body } = await scene.callAs(who, "GET", "/api/v1/state");
      expect(Object.keys(body.state.clusters).sort()).toEqual([...mine].sort());
      // A change of each cluster: patches hold those of one's own, and versions go on without a gap.
      for (const id of [scene.known.clusterId, scene.other])
        scene.tested.parts.live.update((state) => {
          const cluster = state.clusters[id];
          if (!cluster) throw new Error(`no cluster ${id}`);
          const description = `${who} ${Date.now()}`;
          return { ...state, clusters: { ...state.clusters, [id]: { ...cluster, description } } };
        });
      await eventually("a patch and a pulse", () => told.patch && told.pulse);
      const patches = (told.patch ?? []).map((each) => consoleToBrowser.patch.parse(each));
      const text = JSON.stringify(patches);
      for (const id of [scene.known.clusterId, scene.other])
        expect(text.includes(id)).toBe(mine.includes(id));
      const versions = patches.map(({ version }) => version);
      expect(versions).toEqual(versions.map((_, i) => told.snapshot?.[0].version + 1 + i));
      for (const pulse of told.pulse ?? [])
        for (const id of Object.keys(pulse.heard)) expect(servers).toContain(id);
      socket.emit("present", {});
      socket.emit("present", { more: "than it takes" });
      socket.emit("nothing", {});
      socket.emit("resync", {});
      await eventually("another snapshot", () => told.snapshot?.[1]);
      check(told.snapshot?.[1]);
    },
  );
});
