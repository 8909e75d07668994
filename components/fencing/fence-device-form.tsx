"use client";
import { type ReactNode, useState } from "react";
import { useTranslations } from "use-intl";
import { EditForm } from "@/components/editing/edit-form";
import { FenceDeviceFields, fenceDeviceErrors, useFenceType } from "@/components/fencing/fence-device-fields";
import { HeadStart } from "@/components/fencing/head-start";
import { plugWillDo } from "@/components/fencing/plug-field";
import { holdsNoNumber } from "@/components/ui/number-field";
import type { ClusterState } from "@/protocol/console-state";
import type { Edit } from "@/protocol/edit";
import type { FenceDelay, FenceDeviceProperties } from "@/protocol/fencing";
import { headStartNeededMs } from "@/protocol/head-start";

interface Props {
  title: string;
  cluster: ClusterState;
  revision: number;
  /** The device as it is. */
  before: FenceDeviceProperties;
  onReload: () => void;
  children?: ReactNode;
}

/** A fence device's type, parameters, plugs and head start. Secrets are only ever written. */
export function FenceDeviceForm({ title, cluster, revision, before, onReload, children }: Props) {
  const t = useTranslations("fencing");
  const nodes = Object.values(cluster.nodes);
  const { name } = before;
  const [device, setDevice] = useState({
    type: before.fenceType,
    parameters: before.parameters,
    plugs: Object.fromEntries(nodes.map((node) => [node.name, before.plugs[node.name] ?? ""])),
  });
  const [secrets, setSecrets] = useState<Record<string, string>>({});
  const [delay, setDelay] = useState<FenceDelay | null>(before.delay);
  const serverId = nodes.find(({ agent }) => agent === "connected")?.serverId ?? "";
  const metadata = useFenceType(serverId, device.type);
  // Of another type the secrets are others too.
  const kept = before.fenceType === device.type ? before.secretParameters : [];
  const plugs = Object.fromEntries(Object.entries(device.plugs).filter(([, plug]) => plug !== ""));
  const tested = cluster.fencing.devices[name]?.test;
  const findsOut = Object.keys(before.plugs).length === 0;
  const edit: Extract<Edit, { type: "set-fence-device" }> = {
    type: "set-fence-device",
    device: name,
    name,
    fenceType: device.type,
    parameters: device.parameters,
    secretParameters: [...new Set([...kept, ...Object.keys(secrets)])],
    plugs,
    delay,
  };
  const unchanged =
    Object.keys(secrets).length === 0 &&
    JSON.stringify([edit.fenceType, sorted(edit.parameters), sorted(plugs), delay]) ===
      JSON.stringify([before.fenceType, sorted(before.parameters), sorted(before.plugs), before.delay]);
  const invalid =
    !metadata.data ||
    Object.keys(fenceDeviceErrors(metadata.data, device, secrets, kept)).length > 0 ||
    (Object.keys(plugs).length === 0 && !findsOut) ||
    !Object.values(plugs).every(plugWillDo) ||
    (delay !== null && !(delay.node in plugs)) ||
    holdsNoNumber(delay);
  return (
    <EditForm
      title={title}
      clusterId={cluster.id}
      revision={revision}
      edits={unchanged ? [] : [edit]}
      secrets={Object.keys(secrets).length > 0 ? { [name]: secrets } : {}}
      invalid={invalid}
      onReload={onReload}
    >
      <FenceDeviceFields
        serverId={serverId}
        value={device}
        secrets={secrets}
        kept={kept}
        someNodes
        onChange={setDevice}
        onSecrets={setSecrets}
      />
      {device.type && Object.keys(plugs).length === 0 ? (
        <p role="alert" className={findsOut ? "text-ink-soft text-xs" : "text-bad text-xs"}>
          {t(findsOut ? "device.findsOut" : "device.noPlug")}
        </p>
      ) : null}
      {device.type ? (
        <HeadStart
          nodes={Object.keys(plugs)}
          value={delay}
          neededMs={tested?.current ? headStartNeededMs(tested) : null}
          onChange={setDelay}
        />
      ) : null}
      {children}
    </EditForm>
  );
}

const sorted = (values: Record<string, string>) =>
  Object.entries(values).sort(([a], [b]) => a.localeCompare(b));
