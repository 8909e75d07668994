import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { settingsOf, withDiskSettings } from "@/compiler/editing/disk-settings";
import type { OutdatedSetting } from "@/compiler/outdated/outdated-setting";
import { remoteSiteJob, ticketOf } from "@/features/storage/remote-site/protocol";
import type { Ticket } from "@/protocol/cib-model/constraints";
import type { Definition } from "@/protocol/definition";

export const linkedDisks = (definition: Parameters<typeof clusterDisksOf>[0]) =>
  clusterDisksOf(definition).flatMap((disk) => {
    const link = settingsOf(disk, remoteSiteJob);
    return link ? [{ disk, link }] : [];
  });

/** The first service of a disk needs its link's ticket, and the others start after it. */
export function withSiteTickets(definition: Definition): Definition {
  const { constraints = [] } = definition.configuration;
  const wanted = linkedDisks(definition).flatMap(
    ({
      disk: {
        services: [resource],
      },
      link,
    }): Ticket[] => {
      const id = ticketOf(link.id);
      return link.asksFirst && resource
        ? [{ element: "rsc_ticket", id, ticket: id, resource, lossPolicy: "stop", sets: [], other: [] }]
        : [];
    },
  );
  const own = constraints.filter(
    (each): each is Ticket => each.element === "rsc_ticket" && each.ticket.startsWith(ticketOf("")),
  );
  const shown = (tickets: Ticket[]) => tickets.map(({ id, resource }) => `${id} ${resource}`).join();
  if (shown(own) === shown(wanted)) return definition;
  const others = constraints.filter((each) => !own.some((ticket) => ticket === each));
  const configuration = { ...definition.configuration, constraints: [...others, ...wanted] };
  return { ...definition, configuration };
}

export const siteTicket: OutdatedSetting = {
  harm: "risk",
  find: (definition) =>
    linkedDisks(definition)
      .filter(({ link }) => link.role === "active" && link.asksFirst === undefined)
      .map(({ disk }) => disk.resource),
  update(definition, resource) {
    const link = linkedDisks(definition).find(({ disk }) => disk.resource === resource)?.link;
    return link
      ? withDiskSettings(definition, resource, remoteSiteJob, { ...link, asksFirst: true })
      : definition;
  },
};
