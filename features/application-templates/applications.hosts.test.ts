import { describe, it } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import { templateOf } from "@/features/application-templates/templates/all";
import {
  answer,
  crashOwner,
  moveAway,
  ownerOf,
  removeWithoutTraces,
  sceneOptions,
  slow,
} from "@/features/application-templates/testing/application-scene";
import { createApplication, labFor } from "@/features/application-templates/testing/create-application";
import { triedApplications } from "@/features/application-templates/testing/tried-applications";
import { groupAddress } from "@/lab/stand/web-cluster";

describe.each(triedApplications)("$template", { timeout: 600_000 }, (tried) => {
  let scene: DiskScene;
  setDiskScene(tried.template, { ...sceneOptions, ...labFor(tried) }, (ready) => {
    scene = ready;
  });

  it("is made by the wizard, answers, survives a crash, moves, and leaves no traces", async () => {
    const address = groupAddress(scene.stand.lab, 20);
    const answers = () => Promise.all(tried.asks(address).map((question) => answer(scene, question)));
    await createApplication(scene, tried, "Shop", address);
    if (tried.writes) await scene.stand.lab.host("charlie").run(tried.writes(address), slow);
    await answers();
    await crashOwner(scene, "Shop");
    await answers();
    await tried.inspect?.(scene.stand.lab.host(await ownerOf(scene, "Shop")), address);
    await moveAway(scene, "Shop");
    await answers();
    const servers = templateOf(tried.template).canRunEverywhere ? ["Shop-Servers"] : [];
    await removeWithoutTraces(scene, "Shop", ...servers);
  });
});
