"use client";
import { Zap } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import { useTranslations } from "use-intl";
import { useAge, useDuration } from "@/components/console/use-age";
import { useHeard } from "@/components/console/use-console";
import { ApplicationChip } from "@/components/picture/application-chip";
import { dropGroup } from "@/components/picture/object-drag";
import { chipsOf } from "@/components/picture/picture-chips";
import { type Box, layOut, lineTo } from "@/components/picture/picture-layout";
import { addressOf } from "@/components/place/place";
import { StateBadge } from "@/components/state/state-badge";
import { StateDot } from "@/components/state/state-dot";
import { classNames } from "@/components/ui/class-names";
import { Link } from "@/components/ui/link";
import { verbContextMenu } from "@/components/verbs/context-menu-request";
import { uiFeatures } from "@/features/ui";
import type { ClusterState, NodeState } from "@/protocol/console-state";
import { partsOf } from "@/protocol/feature-list";

const instanceStates = partsOf(uiFeatures, "instanceState");
const nodeLines = partsOf(uiFeatures, "nodeLine");
/** Narrower boxes show a node's state as an icon, so that its name fits. */
const WIDE_BOX = 190;

/**
 * Servers, networks and where each application runs, drawn from reports only. `asAt`: of that moment of the past, not now. Its links are not fetched ahead: all of them
 * lead to the page that is here already, and 500 groups would be 500 requests.
 */
export function ClusterPicture({ cluster, asAt = null }: { cluster: ClusterState; asAt?: number | null }) {
  const t = useTranslations("dashboard");
  const frame = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(640);
  const [textScale, setTextScale] = useState(1);
  // No transitions until the width is known: a group that slides into its place would look like a failover.
  const [isPlaced, setPlaced] = useState(false);
  useEffect(() => {
    if (!frame.current) return;
    setTextScale(Math.max(1, Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16));
    const observer = new ResizeObserver(
      ([entry]) => entry && setWidth(Math.max(240, entry.contentRect.width)),
    );
    observer.observe(frame.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    const timer = setTimeout(() => setPlaced(true), 500);
    return () => clearTimeout(timer);
  }, []);
  const nodes = Object.values(cluster.nodes).sort((a, b) => a.name.localeCompare(b.name));
  const networks = Object.values(cluster.networks).sort((a, b) => a.priority - b.priority);
  const chips = chipsOf(cluster, instanceStates);
  const owners = chips.map((chip) => {
    const index = nodes.findIndex(({ name }) => name === chip.node);
    return index < 0 ? null : index;
  });
  const picture = layOut(nodes.length, networks.length, owners, width, textScale);
  return (
    <section
      ref={frame}
      aria-label={t("picture", { cluster: cluster.name })}
      className={classNames("relative", !isPlaced && "[&_.travels]:transition-none")}
      style={{ height: picture.height }}
    >
      <svg className="absolute inset-0" width={width} height={picture.height} aria-hidden="true">
        {networks.map((network, rail) => {
          const y = picture.rails[rail] ?? 0;
          const look =
            network.state === "down" || network.state === "unavailable"
              ? "6 5"
              : network.state === "unknown"
                ? "1 5"
                : undefined;
          const tone =
            network.state === "up"
              ? "var(--good)"
              : network.state === "down" || network.state === "path-lost"
                ? "var(--bad)"
                : network.state === "partitioned"
                  ? "var(--warn)"
                  : "var(--ink-soft)";
          const split = network.state === "partitioned";
          const { left, right } = picture.railSpan;
          const middle = (left + right) / 2;
          return (
            <g
              key={network.name}
              stroke={tone}
              strokeWidth={network.carriesHeartbeat ? 4 : 1.5}
              strokeDasharray={look}
            >
              <line x1={left} x2={split ? middle - 8 : right} y1={y} y2={y} />
              {split ? <line x1={middle + 8} x2={right} y1={y} y2={y} /> : null}
              {nodes.map((node, index) => {
                const box = picture.nodes[index];
                const state = cluster.interfaces[`${node.name}/${network.name}`]?.state;
                if (!box || !state) return null;
                const x = lineTo(picture, index, rail);
                const broken = state !== "up";
                return (
                  <line
                    key={node.name}
                    x1={x}
                    x2={x}
                    y1={box.y + box.height}
                    y2={y}
                    strokeWidth={1.5}
                    strokeDasharray={broken ? "2 4" : undefined}
                    stroke={state === "up" ? tone : state === "unknown" ? "var(--ink-soft)" : "var(--bad)"}
                  />
                );
              })}
            </g>
          );
        })}
      </svg>
      {networks.map((network, rail) => (
        <Link
          key={network.name}
          href={addressOf({ kind: "network", clusterId: cluster.id, name: network.name })}
          className="absolute flex items-center justify-end gap-1 text-xs hover:underline"
          style={{ top: (picture.rails[rail] ?? 0) - 9 * textScale, ...picture.railLabel }}
        >
          <StateDot kind="network" state={network.state} />
          <span className="truncate">{network.name}</span>
          {network.carriesHeartbeat ? <span className="sr-only">{t("heartbeat")}</span> : null}
        </Link>
      ))}
      {nodes.map((node, index) => (
        <NodeBox key={node.name} node={node} cluster={cluster} box={picture.nodes[index]} asAt={asAt} />
      ))}
      {chips.map((chip, index) => {
        const box = picture.chips[index];
        return box ? <ApplicationChip key={chip.key} clusterId={cluster.id} chip={chip} box={box} /> : null;
      })}
    </section>
  );
}

function NodeBox({
  node,
  cluster,
  box,
  asAt,
}: {
  node: NodeState;
  cluster: ClusterState;
  box: Box | undefined;
  asAt: number | null;
}) {
  const t = useTranslations("dashboard");
  const duration = useDuration();
  const heard = useAge(useHeard(node.serverId));
  const since = node.state === "fencing" ? node.since : null;
  const age = useAge(since);
  // Of the past only what was recorded: how long it had been going on then, and not who is heard now.
  const fencing = asAt !== null && since !== null ? duration(asAt - since) : age;
  if (!box) return null;
  const place = { kind: "node", clusterId: cluster.id, name: node.name } as const;
  const dark = node.state === "down" || node.state === "fencing";
  return (
    <Link
      {...verbContextMenu(() => [place])}
      href={addressOf(place)}
      {...dropGroup(cluster.id, node.name)}
      data-node={node.name}
      data-state={node.state}
      className={classNames(
        "travels absolute rounded-md border px-2 py-1.5 hover:border-accent",
        dark ? "border-bad bg-bad-soft" : "border-line-strong bg-raised",
        node.state === "unknown" && "hatched border-dashed",
      )}
      style={{ left: box.x, top: box.y, width: box.width, height: box.height }}
    >
      <span className="flex items-center justify-between gap-1">
        <strong className="truncate">{node.name}</strong>
        {box.width < WIDE_BOX ? (
          <StateDot kind="node" state={node.state} />
        ) : (
          <StateBadge kind="node" state={node.state} />
        )}
      </span>
      <span className="block truncate text-[11px] text-ink-soft">
        {fencing ? (
          <span className="font-medium text-bad">
            <Zap size={11} className="inline" aria-hidden /> {t("fencingFor", { age: fencing })}
          </span>
        ) : asAt !== null ? null : heard ? (
          t("heard", { age: heard })
        ) : (
          t("notHeard")
        )}
      </span>
      {asAt === null && !dark
        ? nodeLines.map((Line) => <Line key={Line.name} serverId={node.serverId} />)
        : null}
    </Link>
  );
}
