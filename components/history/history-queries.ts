"use client";
import { keepPreviousData, useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { DAY_MS } from "@/common/time-units";
import { callApi } from "@/components/console/api-client";
import { useConsole } from "@/components/console/use-console";
import { useNewestEvent } from "@/components/console/use-newest-event";
import { usePages } from "@/components/console/use-pages";
import type { TimeWindow } from "@/components/history/time-window";
import { type HistoryFilter, historyApi } from "@/protocol/history";

/** While the time shown follows now each answer is soon another's: old ones are not kept long. */
const KEPT_MS = 30_000;

/** Changes whenever a node's event or an operation was recorded: what was asked before is then asked again. */
function useNewest(clusterId: string): string {
  const event = useNewestEvent();
  const operations = useConsole((state) => state.operations);
  const asked = Object.values(operations ?? {}).filter((each) => each.clusterId === clusterId);
  return `${event} ${asked.map(({ state }) => state).join()}`;
}

/** States of nodes and groups over a time. */
export function useTimeline(clusterId: string, { from, to }: TimeWindow) {
  return useQuery({
    queryKey: ["timeline", clusterId, from, to],
    gcTime: KEPT_MS,
    placeholderData: keepPreviousData,
    queryFn: ({ signal }) =>
      callApi("getTimeline", { params: { id: clusterId }, query: { from, to }, signal }),
  });
}

/** The cluster as it was; what is past does not change any more. */
export function useStateAt(clusterId: string, at: number) {
  return useQuery({
    queryKey: ["state-at", clusterId, at],
    placeholderData: keepPreviousData,
    staleTime: Number.POSITIVE_INFINITY,
    queryFn: ({ signal }) => callApi("getStateAt", { params: { id: clusterId }, query: { at }, signal }),
  });
}

const INCIDENT_PAGE_MS = 90 * DAY_MS;

/** A page has 90 days. The next one ends at the newest record before them. */
export function useIncidents(clusterId: string) {
  const params = { id: clusterId };
  return usePages({
    queryKey: ["incidents", clusterId],
    version: useNewest(clusterId),
    async read(to: number | undefined, signal) {
      const from = Math.max(0, (to ?? Date.now()) - INCIDENT_PAGE_MS);
      const [items, { entries }] = await Promise.all([
        callApi("listIncidents", { params, query: { from, to }, signal }),
        callApi("listHistory", { params, query: { to: from, limit: 1 }, signal }),
      ]);
      return { items, next: entries[0] && entries[0].at + 1 };
    },
  });
}

/** An incident of any age. Its id is that of its first event. null: there is none. */
export function useOldIncident(clusterId: string, id: number, enabled: boolean) {
  return useQuery({
    queryKey: ["incident", clusterId, id],
    enabled,
    retry: false,
    async queryFn({ signal }) {
      const [event] = await callApi("listEvents", { query: { clusterId, before: id + 1, limit: 1 }, signal });
      if (event?.id !== id) return null;
      // The event has the time of its server's clock, which may be wrong.
      const query = { from: Math.max(0, event.at - 7 * DAY_MS), to: event.at + 7 * DAY_MS };
      const incidents = await callApi("listIncidents", { params: { id: clusterId }, query, signal });
      return incidents.find((incident) => incident.id === id) ?? null;
    },
  });
}

/** Events and operations, page after page. */
export function useHistoryEntries(clusterId: string, filter: HistoryFilter, limit = 100) {
  const newest = useNewest(clusterId);
  return useInfiniteQuery({
    queryKey: ["history", clusterId, filter, limit, newest],
    gcTime: KEPT_MS,
    placeholderData: keepPreviousData,
    initialPageParam: undefined as string | undefined,
    queryFn: ({ pageParam, signal }) =>
      callApi("listHistory", {
        params: { id: clusterId },
        query: { ...filter, before: pageParam, limit },
        signal,
      }),
    getNextPageParam: (page) => page.next,
  });
}

/** Where the same lines are as a file. */
export function exportAddress(clusterId: string, filter: HistoryFilter, format: "csv" | "json"): string {
  const query = new URLSearchParams({ format });
  for (const [name, value] of Object.entries(filter))
    for (const each of [value].flat()) if (each !== undefined) query.append(name, String(each));
  return `${historyApi.exportHistory.path.replace("{id}", encodeURIComponent(clusterId))}?${query}`;
}
