"use client";
import { Age } from "@/components/console/age";
import { useHeard } from "@/components/console/use-console";

/** How long ago a server's agent was last heard. */
export function HeardAge({ serverId, ago }: { serverId: string; ago?: boolean }) {
  return <Age ago={ago} at={useHeard(serverId)} />;
}
