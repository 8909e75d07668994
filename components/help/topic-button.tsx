"use client";
import dynamic from "next/dynamic";
import { Suspense, useState } from "react";
import { Button, type ButtonProps } from "@/components/ui/button";

const HelpDialog = dynamic(() => import("@/components/help/help-dialog").then((m) => m.HelpDialog));

/** Opens the manual's section for a topic. */
export function TopicButton({ topic, ...button }: ButtonProps & { topic: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button {...button} onClick={() => setOpen(true)} />
      <Suspense>{isOpen ? <HelpDialog topic={topic} onClose={() => setOpen(false)} /> : null}</Suspense>
    </>
  );
}
