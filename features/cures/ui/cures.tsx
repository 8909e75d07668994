"use client";
import dynamic from "next/dynamic";

export const Cures = dynamic(() => import("@/features/cures/ui/cure-buttons").then((m) => m.CureButtons), {
  // Without it, the whole dialog would be hidden while this part loads.
  loading: () => null,
});
