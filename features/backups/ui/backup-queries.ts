import { useQuery } from "@tanstack/react-query";
import { callApi } from "@/components/console/api-client";
import { fullPage, usePages } from "@/components/console/use-pages";
import { useConfirmedChange } from "@/components/session/use-confirmed-change";
import type { Backup } from "@/features/backups/protocol";

const BACKUPS = "backups";

/** Asked again every second while a backup runs. */
export const useBackups = () =>
  useQuery({
    queryKey: [BACKUPS],
    queryFn: () => callApi("getBackups"),
    staleTime: 0,
    retry: false,
    refetchInterval: ({ state }) =>
      state.data?.backups.some(({ endedAt }) => endedAt === null) ? 1000 : 10_000,
  });

/** The list with its older pages. It is read again when `newest` changes. */
export function useBackupPages(newest: readonly Backup[]) {
  const limit = 50;
  return usePages({
    queryKey: [BACKUPS, "pages"],
    version: newest.map(({ id, state, deletedAt }) => `${id} ${state} ${deletedAt}`).join(),
    async read(before: string | undefined, signal) {
      const { backups } = await callApi("getBackups", { query: { before, limit }, signal });
      return fullPage(backups, limit, ({ id }) => id);
    },
  });
}

export const useBackupChange = <T, A>(change: (asked: T) => Promise<A>) =>
  useConfirmedChange([BACKUPS], change);
