"use client";
import { useDangerName } from "@/components/operation/use-danger-name";
import type { DangerKind } from "@/protocol/danger";

export function DangerNames({ kinds }: { kinds: readonly DangerKind[] }) {
  const name = useDangerName();
  return (
    <ul className="list-disc pl-5">
      {kinds.map((kind) => (
        <li key={kind}>{name(kind)}</li>
      ))}
    </ul>
  );
}
