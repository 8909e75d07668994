import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { callApi } from "@/components/console/api-client";
import { useConfirmedChange } from "@/components/session/use-confirmed-change";

/** Everything that is asked about notifications is under this key: a change asks for all again. */
const NOTIFICATIONS = "notifications";
const PAGE = 50;

export const useChannels = () =>
  useQuery({
    queryKey: [NOTIFICATIONS],
    queryFn: () => callApi("listNotificationChannels"),
    staleTime: 0,
    retry: false,
    refetchInterval: 5000,
  });

/** Asked again every few seconds: messages are sent while one looks. */
export const useDeliveries = () =>
  useInfiniteQuery({
    queryKey: [NOTIFICATIONS, "deliveries"],
    queryFn: ({ pageParam }) =>
      callApi("listNotificationDeliveries", {
        query: { limit: `${PAGE}`, ...(pageParam === null ? {} : { before: `${pageParam}` }) },
      }),
    initialPageParam: null as number | null,
    getNextPageParam: (page) => (page.length < PAGE ? undefined : page.at(-1)?.number),
    staleTime: 0,
    retry: false,
    refetchInterval: 5000,
  });

export const useNotificationChange = <T, A>(change: (asked: T) => Promise<A>) =>
  useConfirmedChange([NOTIFICATIONS], change);
