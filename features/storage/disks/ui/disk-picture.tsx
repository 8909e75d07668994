import { ArrowLeftRight, Database, Server } from "lucide-react";

const icon = { size: 36, strokeWidth: 1.5 };

/** Two servers with a disk each, or with one disk for both. The text beside it says the same. */
export const DiskPicture = ({ kind }: { kind: "replicated" | "shared" }) => (
  <svg viewBox="0 0 160 96" className="h-24 w-full text-ink-soft" aria-hidden="true">
    <Server x={12} {...icon} />
    <Server x={112} {...icon} />
    {kind === "shared" ? (
      <>
        <path d="M30 36v42h32M130 36v42H98" fill="none" stroke="currentColor" strokeWidth={2} />
        <Database x={62} y={60} {...icon} />
      </>
    ) : (
      <>
        <path d="M30 36v24M130 36v24" stroke="currentColor" strokeWidth={2} />
        <Database x={12} y={60} {...icon} />
        <ArrowLeftRight x={68} y={66} />
        <Database x={112} y={60} {...icon} />
      </>
    )}
  </svg>
);
