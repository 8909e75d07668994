import { badNames, control, refusedAt, refuses, required, tooLong } from "@/e2e/bad-fields";
import { chooseCommand, openProperties } from "@/e2e/menus";
import { seen } from "@/e2e/seen";
import { expect, revisionOf, test } from "@/e2e/stand";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import type { Edit } from "@/protocol/edit";

test("what only the nodes can tell is refused at its field", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const { id, url, address } = webCluster;
  const dialog = page.getByRole("dialog");
  const ip = dialog.getByLabel(/^IP address/);
  const readConfiguration = async () => [
    await stand.lab.host("alpha").run(["cibadmin", "--query", "--scope", "configuration"]),
    await revisionOf(stand, webCluster),
  ];
  const before = await readConfiguration();

  await test.step("New Resource", async () => {
    await page.goto(`${url}/groups/Web`);
    await chooseCommand(page, "File", /New Resource/);
    await dialog.getByRole("radio", { name: "ocf:heartbeat:IPaddr2" }).check();
    const name = dialog.getByRole("textbox", { name: "Name *" });
    await name.fill("Fine");
    await ip.fill(address.replace(/\d+$/, "170"));
    await refuses(ip, "Create", required, control);
    await refuses(name, "Create", ...badNames, ["Web-Server", /taken/]);
  });

  await test.step("properties of a resource", async () => {
    await openProperties(page, `${url}/resources/Web-Address`);
    await refuses(dialog.getByLabel("Name"), "Apply", required, ...badNames, ["Web", /taken/]);
    await refuses(dialog.getByLabel("Description"), "Apply", control, tooLong);
    await dialog.getByRole("tab", { name: "Parameters" }).click();
    await refuses(ip, "Apply", required, control);
    await dialog.getByText(/more parameters/).click();
    await refuses(dialog.getByLabel(/^arp_count\b/), "Apply", ["many", /whole number/]);
    await refuses(dialog.getByLabel(/^nic\b/), "Apply", control);
    await dialog.getByLabel(/^nic\b/).fill("网 <b>");
    await refusedAt(dialog.getByLabel(/^nic\b/), /non-ASCII characters/);
    await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
    await seen(page, "resource-parameters");
  });

  await test.step("properties of the cluster", async () => {
    await openProperties(page, url);
    await refuses(dialog.getByLabel("Name"), "Apply", required, ...badNames);
    await refuses(dialog.getByLabel("Description"), "Apply", control, tooLong);
    await dialog.getByRole("tab", { name: "Options" }).click();
    await refuses(dialog.getByLabel("cluster-recheck-interval"), "Apply", ["whenever", /Enter a time/]);
    await refuses(dialog.getByLabel("migration-limit"), "Apply", ["1.5", /whole number/]);
    await refuses(dialog.getByLabel("load-threshold"), "Apply", ["80", /percentage/]);
  });

  await test.step("the API refuses the same", async () => {
    const options = (set: Record<string, string>): Edit => ({ type: "set-cluster-options", options: set });
    const parameters = (set: Record<string, string>): Edit => ({
      type: "set-parameters",
      resource: "Web-Address",
      parameters: set,
    });
    const isAlive = { seconds: 60, timeoutSeconds: 30, depth: 11 };
    const atField = (field: string, code: string) => ({ detail: { fields: { [`edits.0.${field}`]: code } } });
    const refused: [Edit, object][] = [
      [options({ "made-up": "1" }), atField("options.made-up", "option.unknown")],
      [
        options({ "cluster-recheck-interval": "whenever" }),
        { message: expect.stringContaining("not valid") },
      ],
      [options({ "stonith-enabled": "false" }), { message: expect.stringContaining("cannot be set here") }],
      [
        { type: "set-health-checks", resource: "Web-Server", looksAlive: null, isAlive },
        atField("isAlive.depth", "depth.unknown"),
      ],
      [parameters({ ip: "nowhere" }), { code: "safety.address-not-of-network" }],
      [parameters({ ip: address, cidr_netmask: "nowhere" }), { code: "resource.invalid" }],
      [
        { type: "set-element", section: "resources", id: null, xml: '<frog id="frog"/>' },
        { code: "cib.invalid" },
      ],
    ];
    for (const [edit, problem] of refused)
      await expect(changeDefinition(stand.client, id, [edit])).rejects.toMatchObject({ problem });
  });

  expect(await readConfiguration()).toEqual(before);
});
