import { type UseQueryResult, useQuery } from "@tanstack/react-query";
import { callApi } from "@/components/console/api-client";
import type { SiteEnd } from "@/features/remote-site/model/site-copies";
import type { NewestFiles } from "@/protocol/newest-files";

/** The newest files of a site that has its disk mounted. */
export function useSiteFiles(id: string, { link, isPresent }: SiteEnd): UseQueryResult<NewestFiles> {
  const name = link?.resource ?? "";
  return useQuery({
    queryKey: ["site-files", id, name],
    queryFn: ({ signal }) => callApi("readNewestSiteFiles", { params: { id, name }, signal, seconds: 70 }),
    enabled: link !== null && isPresent,
    retry: false,
    gcTime: 0,
    refetchOnWindowFocus: false,
  });
}
