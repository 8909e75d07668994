import { expect, it } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import {
  answer,
  crashOwner,
  install,
  moveAway,
  onNodes,
  page,
  removeWithoutTraces,
  sceneOptions,
} from "@/features/application-templates/testing/application-scene";
import { fillWizard, finishWizard } from "@/features/application-templates/testing/fill-wizard";
import { groupAddress } from "@/lab/stand/web-cluster";

let scene: DiskScene;
setDiskScene("two-servers", sceneOptions, (ready) => {
  scene = ready;
});

it("Apache and Tomcat answer on port 80 of one node after a crash, and move apart", {
  timeout: 600_000,
}, async () => {
  const { screen, stand } = scene;
  const [apache, tomcat] = [groupAddress(stand.lab, 20), groupAddress(stand.lab, 21)];
  await install(scene, ["apache2", "wget"]);
  await install(scene, ["tomcat10"]);
  await fillWizard(scene, {
    template: "apacheAndTomcat",
    name: "Shop",
    address: { "Address of Apache": apache, "Address of Tomcat": tomcat },
    settings: { "Where is its data": "nowhere" },
  });
  const [listen, connector] = [`Listen ${apache}:80`, `address="${tomcat}" port="80"`];
  for (const advice of [listen, connector]) await screen.shows(advice, "application-bindings");
  await finishWizard(scene);

  const shareANode = async () => {
    await answer(scene, page(apache));
    await answer(scene, page(tomcat, /Apache Tomcat/));
    const sockets = await onNodes(scene, (host) => host.run(["ss", "-Hlnt", "sport = :80"]));
    return sockets.some((ofNode) => ofNode.includes(apache) && ofNode.includes(tomcat));
  };
  await crashOwner(scene, "Shop-Tomcat");
  expect(await shareANode()).toBe(true);
  await moveAway(scene, "Shop-Apache");
  expect(await shareANode()).toBe(false);
  await removeWithoutTraces(scene, "Shop-Apache", "Shop-Tomcat");
});
