"use client";
import type { ReactNode } from "react";
import { Button } from "@/components/ui/button";
import { type DialogRequest, openDialog } from "@/components/verbs/dialog-request";

/** Opens a dialog about something that has no place in the tree, and therefore no command. */
export const DialogButton = ({
  children,
  ...dialog
}: Extract<DialogRequest, { element: unknown }> & { children: ReactNode }) => (
  <Button className="self-start" onClick={() => openDialog(dialog)}>
    {children}…
  </Button>
);
