import type { Destination, ExportSettings } from "@/features/storage/snapshots/protocol";

export const exportDestination = ({ server, directory, folder, keep }: ExportSettings): Destination => ({
  id: "export",
  record: folder,
  servers: server ? [{ ...server, hostKey: null }] : [],
  directory: `${directory}/${folder}`,
  keep,
});
