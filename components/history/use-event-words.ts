"use client";
import { useCallback, useMemo } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { events } from "@/components/i18n/en/events";
import type { ConsoleState } from "@/protocol/console-state";
import type { StoredEvent } from "@/protocol/event";

type Said = Pick<StoredEvent, "kind" | "params" | "text" | "clusterId">;

/** What an event says besides its kind: in the reader's language where it is a sentence of ours, else as its reporter put it. */
export function useEventWords(): (event: Said) => string {
  const t = useTranslations("events.words");
  const said = useTranslations("events.said");
  // As text: another one only when a network comes, goes or is renamed.
  const named = useConsole(networkNames) ?? "[]";
  const names = useMemo(() => new Map(JSON.parse(named) as [string, string][]), [named]);
  return useCallback(
    ({ kind, params, text, clusterId }) => {
      const linked =
        (kind === "link-up" || kind === "link-down") && names.get(`${clusterId} ${params.address}`);
      if (linked) return t("link", { network: linked });
      if (kind !== "path-lost" && kind !== "path-back" && kind !== "path-unknown")
        return Object.hasOwn(events.said, text) ? said(text as keyof typeof events.said) : text;
      const { subnet = "", targets = "", seconds = 0 } = params;
      const network = names.get(`${clusterId} ${subnet}`) ?? subnet;
      return t(kind, { network, targets, seconds });
    },
    [t, said, names],
  );
}

/** Networks by their subnet, and by the addresses that nodes have in them. */
const networkNames = ({ clusters }: ConsoleState): string =>
  JSON.stringify(
    Object.values(clusters).flatMap(({ id, networks, interfaces }) => [
      ...Object.values(networks).map(({ name, subnet }) => [`${id} ${subnet}`, name]),
      ...Object.values(interfaces).map(({ network, address }) => [`${id} ${address}`, network]),
    ]),
  );
