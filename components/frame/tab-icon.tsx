"use client";
import { useConsole } from "@/components/console/use-console";

/** The icon of the browser's tab. It is red during an outage that nobody has acknowledged. */
export function TabIcon() {
  const hasOutage = useConsole(({ clusters }) =>
    Object.values(clusters).some(({ attention }) =>
      attention.some(({ level, acknowledged }) => level === "down" && acknowledged === null),
    ),
  );
  return <link rel="icon" type="image/svg+xml" href={hasOutage ? "/icon-outage.svg" : "/icon.svg"} />;
}
