import { Cylinder } from "lucide-react";
import type { DataKind } from "@/components/data-sets/data-kind";

export const sharedDiskKind: DataKind = {
  icon: Cylinder,
};
