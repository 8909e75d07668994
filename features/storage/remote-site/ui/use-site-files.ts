import { useQuery } from "@tanstack/react-query";
import { callApi } from "@/components/console/api-client";
import type { SiteEnd } from "@/features/storage/remote-site/model/site-copies";
import type { NewestFiles } from "@/protocol/newest-files";

/** The newest files of a site that has its disk mounted. */
export function useSiteFiles(
  id: string,
  { link, isPresent }: SiteEnd,
): { files: NewestFiles | null; isPending: boolean } {
  const name = link?.resource ?? "";
  const { data, isSuccess, isPending } = useQuery({
    queryKey: ["site-files", id, name],
    queryFn: ({ signal }) => callApi("readNewestSiteFiles", { params: { id, name }, signal, seconds: 70 }),
    enabled: link !== null && isPresent,
    retry: false,
    gcTime: 0,
    // An active site goes on writing.
    refetchInterval: 30_000,
    refetchOnWindowFocus: false,
  });
  return { files: isSuccess ? data : null, isPending };
}
