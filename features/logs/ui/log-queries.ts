"use client";
import { keepPreviousData, useQuery, useQueryClient } from "@tanstack/react-query";
import { callApi } from "@/components/console/api-client";
import { consoleStore } from "@/components/console/console-store";
import { type LogFilter, type LogLine, logsApi } from "@/features/logs/protocol";
import type { AnswerOf } from "@/protocol/api";

type Logs = AnswerOf<"readLogs">;
/** `readAt`: when the last request began, by the console's clock. */
type ReadLogs = Logs & { readAt: number };

const FOLLOW_EVERY_MS = 2000;
/** A line may reach its log later than others with a later time. */
const LATE_MS = 5000;
/** More are not kept on the screen while it follows. */
const SHOWN_MAX = 2000;
const KEPT_MS = 30_000;

/** What was known, with what was read since: each line once, by time. */
export function withNewer(known: Logs, newer: Logs): Logs {
  const keyOf = ({ node, key }: LogLine) => `${node} ${key}`;
  const all = new Map([...known.lines, ...newer.lines].map((line) => [keyOf(line), line]));
  const lines = [...all.values()].sort((a, b) => a.at - b.at);
  return { nodes: newer.nodes, lines: lines.slice(-SHOWN_MAX), cut: known.cut || lines.length > SHOWN_MAX };
}

/** The lines that match; while it follows, what is new is added every two seconds. */
export function useLogs(clusterId: string, filter: LogFilter, isFollowing: boolean) {
  const client = useQueryClient();
  const queryKey = ["logs", clusterId, filter];
  return useQuery({
    queryKey,
    gcTime: KEPT_MS,
    placeholderData: keepPreviousData,
    refetchInterval: isFollowing ? FOLLOW_EVERY_MS : false,
    refetchOnWindowFocus: false,
    queryFn: async ({ signal }): Promise<ReadLogs> => {
      const known = isFollowing ? client.getQueryData<ReadLogs>(queryKey) : undefined;
      // Not since the newest line: a search without matches would read the nodes' whole logs every time.
      const since = known ? { from: Math.max(0, known.readAt - LATE_MS) } : {};
      const readAt = Math.round(Date.now() + consoleStore.get().offset);
      const read = await callApi("readLogs", {
        params: { id: clusterId },
        query: { ...filter, ...since },
        signal,
      });
      return { ...(known ? withNewer(known, read) : read), readAt };
    },
  });
}

/** What a service says of its configuration now. */
export const useConfigurationCheck = (clusterId: string, name: string) =>
  useQuery({
    queryKey: ["configuration-check", clusterId, name],
    gcTime: KEPT_MS,
    queryFn: ({ signal }) =>
      callApi("checkServiceConfiguration", { params: { id: clusterId, name }, signal }),
  });

/** Where the same lines are as a text file. */
export function exportAddress(clusterId: string, filter: LogFilter): string {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(filter))
    for (const each of [value].flat()) if (each !== undefined) query.append(name, String(each));
  return `${logsApi.exportLogs.path.replace("{id}", encodeURIComponent(clusterId))}?${query}`;
}
