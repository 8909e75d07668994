"use client";
import dynamic from "next/dynamic";
import { useOpenDialog } from "@/components/verbs/dialog-request";

/** What dialogs need is fetched with the first that is opened: the first page does not pay for it. */
const DialogContent = dynamic(() =>
  import("@/components/dialog-host/dialog-content").then((m) => m.DialogContent),
);

/** Shows the open dialog. Mounted once, in the frame. */
export function DialogHost() {
  const open = useOpenDialog();
  return open ? <DialogContent open={open} /> : null;
}
