import { classNames } from "@/components/ui/class-names";

const NEARLY_FULL_PERCENT = 90;

/** How full something is. The text beside it says the same. */
export const Meter = ({ percent, className = "h-1.5" }: { percent: number; className?: string }) => (
  <span aria-hidden className={classNames("block overflow-hidden rounded-full bg-line", className)}>
    <span
      className={classNames("block h-full", percent >= NEARLY_FULL_PERCENT ? "bg-warn" : "bg-accent")}
      style={{ width: `${Math.min(100, percent)}%` }}
    />
  </span>
);
