import { expect, it } from "vitest";
import { compareContainers } from "@/features/standby-check/model/compare-containers";
import type { Pair } from "@/features/standby-check/model/difference";

it.each([
  ["an equal one", { digest: "a" }, []],
  ["none", null, ["standby.copy-container"]],
  ["an old copy", { digest: "b", isHeld: true }, ["standby.replace-container"]],
  ["its own of that name", { digest: "b" }, ["refused"]],
  ["a running one", { digest: "a", isHeld: true, isRunning: true }, ["refused"]],
])("a container whose standby has %s", (_, found, expected) => {
  const pair = {
    needs: { containers: [{ name: "web", dataFolders: ["/srv/web"] }] },
    except: ["/srv/web"],
    owner: { name: "alpha", containers: [{ found: { digest: "a" } }] },
    standby: { name: "bravo", containers: [{ hasParts: true, found }] },
  } as Pair;
  expect(compareContainers({ ...pair, except: [] })).toMatchObject([
    { phrase: { code: "standby.container-data-left" } },
  ]);
  expect(
    compareContainers(pair).map(({ isRefusal, change }) => (isRefusal ? "refused" : change?.code)),
  ).toEqual(expected);
});
