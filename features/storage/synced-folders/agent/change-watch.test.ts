import { expect, it, onTestFinished, vi } from "vitest";
import { ChangeWatch } from "@/features/storage/synced-folders/agent/change-watch";
import type { Route } from "@/features/storage/synced-folders/agent/unison";
import type { Change, Side } from "@/features/storage/synced-folders/model/plan";

const route = {
  id: "id",
  node: "bravo",
  address: "192.0.2.1",
  settings: { excludes: ["/db/"], pauseSeconds: 20 },
} as Route;
const partial = { ...route, paths: ["d/f"] };
const deletion: Change = { path: "d/f", target: "peer", self: "deleted", peer: "", isForced: false };

async function afterFirstRound() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const stopping = new AbortController();
  const watch = new ChangeWatch(() => undefined, stopping.signal);
  const found = { self: [] as string[], peer: [] as string[], files: 100 };
  const session = (side: Side) => ({
    ask: vi.fn(async () => ({
      paths: found[side].splice(0),
      files: found.files,
      isWatched: true,
      scanSeconds: 1,
    })),
    close: vi.fn(),
  });
  const self = session("self");
  watch.sessions = { self, peer: session("peer") } as never;
  await watch.nextScope(route);
  await watch.finish(route, true);
  return { watch, found, self, stopping };
}

it("tells the sessions what the rounds leave out", async () => {
  const { self } = await afterFirstRound();
  expect(self.ask).toHaveBeenCalledWith(expect.stringContaining('"excludes":["/db/"]'));
});

it("waits for a shrinking folder until 5 s after the pause (L4)", async () => {
  const { watch, found } = await afterFirstRound();
  for (let second = 1; second <= 25; second++) {
    vi.advanceTimersByTime(1000);
    found.files--;
    expect((await watch.nextScope(route)) === null).toBe(second < 25);
  }
});

it.each(["d/f", "d", ""])(
  "gives up a deletion for a full round if %j has changed meanwhile",
  async (path) => {
    const { watch, found } = await afterFirstRound();
    found.self.push("d/other");
    expect(await watch.isOvertaken(partial, [deletion])).toBe(false);
    found.self.push(path);
    expect(await watch.isOvertaken(partial, [deletion])).toBe(true);
    watch.putBack();
    expect(await watch.nextScope(route)).toMatchObject({ paths: null });
    found.self.push(path);
    expect(await watch.isOvertaken(route, [deletion])).toBe(false);
  },
);

it.each([
  ["self", ["d/f"]],
  ["peer", []],
] as const)(
  "after a copy to %s, a change of that file on the peer starts a round for %j",
  async (target, paths) => {
    const { watch, found } = await afterFirstRound();
    found.peer.push("d/f");
    await watch.nextScope(route);
    await watch.isOvertaken(partial, [{ ...deletion, target, self: "", peer: "changed" }]);
    found.peer.push("d/f");
    await watch.finish(partial, true);
    expect(await watch.nextScope(route)).toMatchObject({ paths });
  },
);

it("a stop does not wait for an index", async () => {
  const { watch, self, stopping } = await afterFirstRound();
  self.ask.mockReturnValue(new Promise((_, reject) => self.close.mockImplementation(reject)));
  const scope = watch.nextScope(route);
  stopping.abort();
  expect(await scope).toBeNull();
});

it("asks for no changes after a stop", async () => {
  const { watch, self, stopping } = await afterFirstRound();
  self.ask.mockClear();
  stopping.abort();
  await watch.isOvertaken(partial, []);
  await watch.finish(partial, true);
  expect(self.ask).not.toHaveBeenCalled();
});
