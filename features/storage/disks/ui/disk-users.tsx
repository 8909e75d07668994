"use client";
import type { KeyboardEvent } from "react";
import { useTranslations } from "use-intl";
import { addressOf, type Place } from "@/components/place/place";
import { Badge } from "@/components/ui/badge";
import { Link } from "@/components/ui/link";
import type { User } from "@/features/storage/disks/model/claims";
import type { Use } from "@/features/storage/disks/model/disk-use";

/** Who uses a disk; what is an object of the cluster leads to it. */
export function DiskUsers({ clusterId, uses }: { clusterId: string; uses: readonly Use[] }) {
  const t = useTranslations("storage");
  return uses.map((use, index) => (
    <span key={"name" in use ? `${use.kind} ${use.name}` : use.kind}>
      {index > 0 ? ", " : null}
      {use.kind === "unknown" ? (
        <>
          <Badge tone="unknown">{t("use.unknown")}</Badge>
          {use.possibly.length > 0 ? ` ${t("possibly")} ` : null}
          <Users clusterId={clusterId} users={use.possibly} />
        </>
      ) : use.kind === "system" || use.kind === "outside" || use.kind === "free" ? (
        t(`use.${use.kind}`)
      ) : (
        <Users clusterId={clusterId} users={[use]} />
      )}
    </span>
  ));
}

function Users({ clusterId, users }: { clusterId: string; users: readonly User[] }) {
  const t = useTranslations("storage");
  return users.map((user, index) => (
    <span key={"name" in user ? `${user.kind} ${user.name}` : user.kind}>
      {index > 0 ? ", " : null}
      <Link
        href={addressOf(placeOfUser(clusterId, user))}
        className="underline underline-offset-2"
        onKeyDown={openHere}
      >
        {"name" in user ? user.name : t("use.disk-witness")}
      </Link>
    </span>
  ));
}

/** The list would take the key for its row. */
const openHere = (event: KeyboardEvent) => {
  if (event.key === "Enter") event.stopPropagation();
};

/** The disk witness is shown with its cluster. */
const placeOfUser = (clusterId: string, user: User): Place =>
  user.kind === "disk-witness" ? { kind: "cluster", clusterId } : { ...user, clusterId };
