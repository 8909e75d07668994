import {
  type ApplicationDraft,
  type ApplicationSite,
  draftOf,
  nothingEntered,
} from "@/features/application-templates/model/application-draft";
import type { TemplateId } from "@/features/application-templates/templates/all";

/** A cluster on Debian 12 in which the group Web uses nginx's usual configuration, and Data mounts a disk. */
export const exampleSite: ApplicationSite = {
  names: ["Web", "Data", "Data-Files", "Mail-Address"],
  subnet: "192.0.2.0/24",
  inUse: new Map([
    ["address 192.0.2.11", "alpha"],
    ["address 192.0.2.60", "Web"],
    ["configuration /etc/nginx/nginx.conf", "Web"],
    ["service till", "Till"],
    ["service redis-server", "Cache"],
    ["data /var/lib/mysql", "Orders"],
    ["device /dev/vg/orders", "Orders"],
  ]),
  disks: [{ group: "Data", resource: "Data-Files", directory: "/srv/data", isReplicated: true }],
  shares: [{ group: "Data", source: "192.0.2.61:/srv/data" }],
};
export const emptySite: ApplicationSite = { ...exampleSite, names: [], inUse: new Map(), disks: [] };

/** What an administrator has to enter for some templates, besides name, address and place of the data. */
const needed: Partial<Record<TemplateId, Partial<ApplicationDraft>>> = {
  nfs: { parameters: { directory: "/srv/nfs", clientspec: "192.0.2.0/24", options: "rw", fsid: "1" } },
  podman: { parameters: { image: "shop:1" }, port: "8080" },
  docker: { parameters: { image: "shop:1" } },
  virtualMachine: { parameters: { config: "/etc/libvirt/qemu/shop.xml" }, address: "" },
  liveMachine: { parameters: { config: "/etc/libvirt/qemu/shop.xml" }, port: "22" },
  apacheAndTomcat: { secondAddress: "192.0.2.51" },
  service: { service: "systemd:shop", port: "9000" },
  script: { parameters: { start: "/opt/shop start", stop: "/opt/shop stop", status: "/opt/shop status" } },
  program: { parameters: { binfile: "/opt/shop/server" } },
  address: { port: "80" },
  understudy: { data: "disk", device: "/dev/vg/console" },
};

/** An application named Shop, answered as far as its template asks. */
export const completeDraft = (
  template: TemplateId,
  change: Partial<ApplicationDraft> = {},
  site = emptySite,
): ApplicationDraft => ({
  ...draftOf(
    { ...nothingEntered, template, name: "Shop", network: "public", address: "192.0.2.50" },
    site,
    change.system,
  ),
  data: "nowhere",
  ...needed[template],
  ...change,
});
