"use client";
import { useContext } from "react";
import type { Place } from "@/components/place/place";
import { Button, type ButtonProps } from "@/components/ui/button";
import { Tooltip } from "@/components/ui/tooltip";
import { useOffer } from "@/components/verbs/use-verbs";
import type { VerbId } from "@/components/verbs/verb";
import { VerbTableContext } from "@/components/verbs/verb-table-context";

/** A command as a button on a page, greyed with the reason as in the menus. `on`: the object that it acts on. */
export function VerbButton({
  id,
  on = null,
  ...rest
}: { id: VerbId; on?: Place | null } & Pick<ButtonProps, "look" | "className" | "children">) {
  const offer = useOffer();
  const verb = useContext(VerbTableContext).find((each) => each.id === id);
  if (!offer || !verb) return null;
  const { label, why, run } = offer(verb, on ? [on] : []);
  return (
    <Tooltip text={why}>
      <Button {...rest} aria-disabled={why !== null} onClick={run} data-verb={id}>
        {rest.children ?? label}
      </Button>
    </Tooltip>
  );
}
