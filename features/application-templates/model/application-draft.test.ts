import { describe, expect, it } from "vitest";
import {
  type ApplicationDraft,
  draftOf,
  nothingEntered,
  withTemplate,
} from "@/features/application-templates/model/application-draft";
import {
  applicationFaults,
  parameterFaults,
} from "@/features/application-templates/model/application-faults";
import { applicationGroup } from "@/features/application-templates/model/application-group";
import { nodeNeeds } from "@/features/application-templates/model/node-needs";
import { type TemplateId, templateOf } from "@/features/application-templates/templates/all";
import {
  completeDraft,
  emptySite,
  exampleSite,
} from "@/features/application-templates/testing/complete-draft";
import { clientNetworksOf } from "@/features/application-templates/ui/application-site";

const resourcesOf = (draft: ApplicationDraft, site = emptySite) => applicationGroup(draft, site).resources;
const onDisk = { data: "disk", device: "/dev/vg/shop", directory: "/var/lib/postgresql" } as const;

describe("an application", () => {
  it("starts after its disk and its address, and is asked at that address", () => {
    const resources = resourcesOf(completeDraft("postgresql", onDisk));
    expect(resources.map(({ name, dependsOn }) => [name, dependsOn])).toEqual([
      ["Shop-Disk", []],
      ["Shop-Address", ["Shop-Disk"]],
      ["Shop-Database", ["Shop-Address"]],
      ["Shop-Check", ["Shop-Database"]],
    ]);
    expect(resources[1]?.parameters).toEqual({ ip: "192.0.2.50" });
    expect(resources[3]?.parameters).toEqual({ address: "192.0.2.50", port: "5432", patience: "25" });
  });

  it("joins the group whose disk has its data", () => {
    const draft = completeDraft("samba", { data: "group", diskGroup: "Data" });
    const group = applicationGroup(draft, exampleSite);
    expect(group.name).toBe("Data");
    expect(group.resources[0]).toMatchObject({ name: "Shop-Address", dependsOn: ["Data-Files"] });
    expect(applicationFaults(draft, exampleSite)).toEqual({});
    expect(applicationFaults(draft, emptySite)).toEqual({ data: { what: "data" } });
  });

  it("is asked at the port that was entered, or not at all", () => {
    const checked = (id: TemplateId, change: Partial<ApplicationDraft>) =>
      resourcesOf(completeDraft(id, change)).find(({ name }) => name === "Shop-Check")?.parameters.port;
    expect(checked("nginx", { port: "8080" })).toBe("8080");
    expect(checked("nginx", { port: "" })).toBeUndefined();
    const { parameters } = completeDraft("postgresql");
    expect(checked("postgresql", { parameters: { ...parameters, pgport: "5433" } })).toBe("5433");
  });

  it.each([
    [" Library.example.org ", "library.example.org"],
    ["https://library.example.org/start", "library.example.org"],
    ["例子.example", "xn--fsqu00a.example"],
  ])("is asked for the site %j, and must then send a page", (hostName, sent) => {
    const parameters = resourcesOf(completeDraft("nginx", { hostName })).at(-1)?.parameters;
    expect(parameters?.send).toBe(String.raw`GET / HTTP/1.0\r\nHost: ${sent}\r\n\r\n`);
    expect(parameters).not.toHaveProperty("may_close");
  });

  it.each<[TemplateId, Partial<ApplicationDraft>, string[]]>([
    ["nginx", { name: "" }, ["name"]],
    ["nginx", { name: "1 bad" }, ["name"]],
    ["nginx", { name: "Web" }, ["name"]],
    ["nginx", { name: "Mail" }, ["name"]],
    ["nginx", { address: "somewhere" }, ["address"]],
    ["nginx", { network: "" }, ["address"]],
    ["nginx", { address: "192.0.2.255" }, ["address"]],
    ["nginx", { address: "203.0.113.5" }, ["address"]],
    ["nginx", { address: "192.0.2.11" }, ["address"]],
    ["nginx", { hostName: "a.example.org b.example.org" }, ["hostName"]],
    ["nginx", { hostName: "*.example.org" }, ["hostName"]],
    ["nginx", { port: "http" }, ["port"]],
    ["nginx", { port: "70000" }, ["port"]],
    ["service", { service: "systemd:till" }, ["service"]],
    ["service", { service: "" }, ["service"]],
    ["redis", {}, ["template"]],
    ["postgresql", { data: "" }, ["data"]],
    ["postgresql", { data: "disk", device: " ", directory: "srv" }, ["device", "directory"]],
    ["postgresql", { ...onDisk, device: "/dev/vg/orders" }, ["device"]],
    ["virtualMachine", { address: "x" }, ["address"]],
  ])("%s with %o is told at its field", (id, change, fields) => {
    expect(Object.keys(applicationFaults(completeDraft(id, change), exampleSite))).toEqual(fields);
  });

  it("is refused parameters that another group uses, and data beside its disk", () => {
    expect(parameterFaults(completeDraft("mariadb"), exampleSite)).toEqual({
      datadir: { what: "inUse", by: "Orders", value: "/var/lib/mysql" },
    });
    const elsewhere = completeDraft("postgresql", { ...onDisk, directory: "/srv/shop" });
    expect(parameterFaults(elsewhere, emptySite)).toEqual({
      pgdata: { what: "notOnDisk", value: "/srv/shop" },
    });
  });

  it("gets a configuration file of its own where another group uses the usual one", () => {
    const { parameters } = completeDraft("nginx", {}, exampleSite);
    expect(parameters.configfile).toBe("/etc/nginx/shop.conf");
    expect(completeDraft("apache", {}, exampleSite).parameters.configfile).toBe("/etc/apache2/apache2.conf");
  });

  it("must say where its data is, unless it keeps none", () => {
    const chosen = (id: TemplateId) => draftOf(withTemplate(nothingEntered, id), emptySite, undefined).data;
    expect([chosen("postgresql"), chosen("nginx")]).toEqual(["", "nowhere"]);
  });

  it("loses the answers about another template, but keeps its name", () => {
    const entered = { ...nothingEntered, name: "Shop", port: "8080" };
    expect(withTemplate(entered, "nginx")).toBe(entered);
    expect(withTemplate(entered, "apache")).toMatchObject({ name: "Shop", port: null });
  });

  it("is offered the networks that clients use", () => {
    const network = (name: string, role: string, enabled = true) => ({ name, role, enabled });
    const all = { a: network("a", "private"), b: network("b", "mixed"), c: network("c", "public", false) };
    expect(clientNetworksOf(all as never).map(({ name }) => name)).toEqual(["b"]);
  });
});

describe("PostgreSQL's directories", () => {
  const { parameters } = completeDraft("postgresql");
  const follow = (next: Record<string, string>) => templateOf("postgresql").follow?.(next);

  it("win over postgresql.conf, also beside the administrator's own start options", () => {
    const draft = completeDraft("postgresql", { parameters: { ...parameters, start_opt: "-N 50" } });
    expect(resourcesOf(draft)[1]?.parameters.start_opt).toMatch(/^-N 50 -c data_directory=\$PGDATA /);
  });

  it("follow the release of the nodes", () => {
    expect(parameters).toMatchObject({
      pgctl: "/usr/lib/postgresql/15/bin/pg_ctl",
      pgdata: "/var/lib/postgresql/15/main",
      config: "/etc/postgresql/15/main/postgresql.conf",
    });
  });

  it("follow the version that is entered, unless they are others", () => {
    const next = { ...parameters, pgctl: "/usr/lib/postgresql/17/bin/pg_ctl", pgdata: "/srv/shop/main" };
    expect(follow(next)).toMatchObject({
      pgdata: "/srv/shop/main",
      config: "/etc/postgresql/17/main/postgresql.conf",
    });
    const { pgctl: _, ...without } = parameters;
    expect(follow(without)).toEqual(without);
  });
});

describe("what the nodes need", () => {
  it("include the package's data for a group's disk, in the chosen version", () => {
    const site = {
      ...emptySite,
      disks: [{ group: "Data", resource: "Files", directory: "/srv/data", isReplicated: true }],
    };
    const parameters = { pgctl: "/usr/lib/postgresql/16/bin/pg_ctl", pgdata: "/srv/data/db/" };
    const draft = { ...completeDraft("postgresql"), data: "group", diskGroup: "Data", parameters } as const;
    expect(nodeNeeds(draft, site).dataCopy).toEqual({
      disk: "Files",
      from: "/var/lib/postgresql/16/main",
      to: "/srv/data/db",
      units: ["postgresql"],
    });
  });

  it("are stopped services, free ports and equal files", () => {
    expect(nodeNeeds(completeDraft("nginx"), emptySite)).toEqual({
      listens: { program: "nginx", file: "/etc/nginx/nginx.conf", port: 80 },
      started: [{ unit: "nginx", package: "nginx" }],
      running: [],
      programs: [],
      address: "192.0.2.50",
      freePorts: [{ port: 80, protocol: "tcp" }],
      servedPorts: [],
      paths: [],
      sameFiles: ["/etc/nginx/nginx.conf"],
    });
    expect(nodeNeeds(completeDraft("postgresql", onDisk), emptySite).programs).toEqual([
      { path: "/usr/lib/ocf/lib/understudy/postgresql-control", package: "understudy-agent" },
      { path: "/usr/lib/ocf/lib/understudy/postgresql-check", package: "understudy-agent" },
      { path: "/usr/bin/fuser", package: "psmisc" },
      { path: "/usr/sbin/modprobe", package: "kmod" },
    ]);
  });

  it("are no files on the disk that is mounted later", () => {
    expect(nodeNeeds(completeDraft("nfs"), emptySite).paths).toEqual(["/srv/nfs"]);
    const mounted = completeDraft("nfs", { data: "disk", directory: "/srv/nfs" });
    expect(nodeNeeds(mounted, emptySite).paths).toEqual([]);
  });

  it("is the device of a shared disk, if it is named by a path", () => {
    const pathsOf = (device: string) =>
      nodeNeeds(completeDraft("redis", { data: "disk", device }), emptySite).paths;
    expect([pathsOf("/dev/sdb1"), pathsOf("LABEL=shop")]).toEqual([["/dev/sdb1"], []]);
  });

  it("is a free port also where a command checks the application", () => {
    const portsOf = (id: TemplateId) => nodeNeeds(completeDraft(id), emptySite).freePorts;
    expect(portsOf("mariadb")).toEqual([{ port: 3306, protocol: "tcp" }]);
    expect(portsOf("dhcp")).toEqual([{ port: 67, protocol: "udp" }]);
  });

  it("is root's SSH access only if live migration uses it", () => {
    const needsSsh = (id: TemplateId, parameters: Record<string, string>) =>
      nodeNeeds(completeDraft(id, { parameters }), emptySite).rootSsh;
    expect(needsSsh("liveMachine", { migration_transport: "ssh" })).toBe(true);
    expect(needsSsh("liveMachine", { migration_transport: "tls" })).toBeUndefined();
    expect(needsSsh("liveMachine", { migration_transport: "ssh", migration_user: "mover" })).toBeUndefined();
    expect(needsSsh("virtualMachine", { migration_transport: "ssh" })).toBeUndefined();
  });

  it("is a service that answers already, for an address alone", () => {
    const needs = nodeNeeds(completeDraft("address"), emptySite);
    expect([needs.freePorts, needs.servedPorts]).toEqual([[], [{ port: 80, protocol: "tcp" }]]);
  });
});
