"use client";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { callApi } from "@/components/console/api-client";
import { useConsole } from "@/components/console/use-console";
import { useNewestEvent } from "@/components/console/use-newest-event";
import { fullPage, type Older, usePages } from "@/components/console/use-pages";
import type { BuiltListId } from "@/components/list/list-columns";
import { keptRows, type ObjectRow } from "@/components/list/object-row";
import { useRowBuilder } from "@/components/list/use-row-builder";
import type { Place } from "@/components/place/place";
import { applicationNamed } from "@/protocol/application-health";
import type { ConsoleState } from "@/protocol/console-state";
import type { Operation } from "@/protocol/operation";

/** Until a requested list has arrived, it is not known to be empty. */
interface Loading {
  isLoading: boolean;
  error: Error | null;
  /** Of events. */
  olderEvents: Older;
}

const EVENTS_PER_PAGE = 200;

/**
 * The rows of a list, live. Events and resource types are asked for; the rest is in the store, but for `older` operations.
 * `about`: only the events of this object, or the resources of this group.
 */
export function useRows(
  list: BuiltListId,
  clusterId: string | null,
  about?: Place,
  older: readonly Operation[] = none,
): { rows: readonly ObjectRow[] } & Loading {
  const told = useConsole((state) => tableOf(state, list, clusterId));
  const { asked, ...loading } = useAsked(list, clusterId, about);
  const build = useRowBuilder(list, clusterId);
  const rowsOf = useMemo(() => keptRows(build), [build]);
  const table = told ?? asked;
  // As a text, so that a patch does not rebuild the rows.
  const groups = useConsole((state) => (about?.kind === "group" ? groupsAt(state, about).join("\n") : null));
  const rows = useMemo(() => {
    const entries: object[] = Object.values(table);
    if (list === "resources" && groups !== null) return rowsOf(entries.filter(isIn(groups.split("\n"))));
    if (list !== "operations") return rowsOf(entries);
    const all = [...entries, ...older.filter(({ id }) => !(id in table))];
    return rowsOf(clusterId ? all.filter(isOf(clusterId)) : all);
  }, [rowsOf, table, list, clusterId, older, groups]);
  return { rows, ...loading };
}

/** A main group stands for all groups of its application. */
function groupsAt(state: ConsoleState, { clusterId, name }: { clusterId: string; name: string }): string[] {
  const cluster = state.clusters[clusterId];
  return (cluster && applicationNamed(cluster, name)?.groups) ?? [name];
}

const isIn = (groups: readonly unknown[]) => (entry: object) =>
  "group" in entry && groups.includes(entry.group);
const isOf = (clusterId: string) => (entry: object) => "clusterId" in entry && entry.clusterId === clusterId;

/** The part of the state that a list shows; null: it is not in the state. */
function tableOf(
  state: ConsoleState,
  list: BuiltListId,
  clusterId: string | null,
): Readonly<Record<string, object>> | null {
  switch (list) {
    case "servers":
    case "operations":
      return state[list];
    case "groups":
    case "resources":
    case "nodes":
    case "networks":
    case "interfaces":
      return (clusterId && state.clusters[clusterId]?.[list]) || nothing;
    case "fence-devices":
      return (clusterId && state.clusters[clusterId]?.fencing.devices) || nothing;
    default:
      return null;
  }
}
const nothing: Readonly<Record<string, object>> = {};

/** What lists show that is not in the state. */
function useAsked(
  list: BuiltListId,
  clusterId: string | null,
  about?: Place,
): { asked: readonly object[] } & Loading {
  const newest = useNewestEvent();
  // Compared as a text: what it is read from is another object after every patch.
  const said = useConsole((state) => JSON.stringify(about ? eventSubject(state, about) : {}));
  const subject: ReturnType<typeof eventSubject> = JSON.parse(said ?? "null");
  const events = usePages({
    queryKey: ["events", clusterId, said],
    version: newest,
    enabled: list === "events" && subject !== null,
    async read(before: number | undefined) {
      const query = { clusterId: clusterId ?? undefined, ...subject, before, limit: EVENTS_PER_PAGE };
      return fullPage(await callApi("listEvents", { query }), EVENTS_PER_PAGE, ({ id }) => id);
    },
  });
  const types = useQuery({
    queryKey: ["types", clusterId],
    enabled: list === "resource-types" && clusterId !== null,
    queryFn: () => callApi("listResourceTypes", { params: { id: clusterId ?? "" } }),
  });
  const query = list === "events" ? events : list === "resource-types" ? types : null;
  const asked = (list === "events" ? subject && events.data : types.data?.types) ?? none;
  return { asked, isLoading: query?.isLoading ?? false, error: query?.error ?? null, olderEvents: events };
}
const none: readonly never[] = [];

/** What the events about an object name: a node, or resources (a group's are its members). null: there are none. */
function eventSubject(state: ConsoleState, place: Place): { node?: string; resource?: string[] } | null {
  if (!("name" in place)) return {};
  const cluster = state.clusters[place.clusterId];
  switch (place.kind) {
    case "node":
      return { node: place.name };
    case "interface":
      return { node: cluster?.interfaces[place.name]?.node ?? place.name };
    case "resource":
      return { resource: [place.name] };
    case "group": {
      const resource = groupsAt(state, place).flatMap((group) => cluster?.groups[group]?.resources ?? []);
      return resource.length > 0 ? { resource } : null;
    }
    case "fence-device":
      return { resource: [place.name] };
    case "network":
    case "resource-type":
      return {};
  }
}
