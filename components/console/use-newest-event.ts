"use client";
import { useEffect, useRef, useState } from "react";
import { useConsole } from "@/components/console/use-console";

const AT_MOST_EVERY_MS = 1000;

/** The newest event's id for query keys, throttled: among hundreds of clusters every patch has a new one. */
export function useNewestEvent(): number | null {
  const newest = useConsole((state) => state.newestEventId);
  const [throttled, setThrottled] = useState(newest);
  const dueAt = useRef(0);
  useEffect(() => {
    if (newest === throttled) return;
    const timer = setTimeout(() => {
      dueAt.current = performance.now() + AT_MOST_EVERY_MS;
      setThrottled(newest);
    }, dueAt.current - performance.now());
    return () => clearTimeout(timer);
  }, [newest, throttled]);
  return throttled ?? newest;
}
