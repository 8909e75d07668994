"use client";
import { useState } from "react";
import { useFenceType } from "@/components/fencing/fence-device-fields";
import {
  boardName,
  devicesOf,
  type FencingAnswers,
  fencingIsAnswered,
  isBoard,
  OTHER,
  secretsFor,
} from "@/components/fencing/fencing-answers";
import { allMakers } from "@/components/fencing/makers/all-makers";
import type { ClusterState, ServerState } from "@/protocol/console-state";
import type { Secrets } from "@/protocol/definition";

const devicesIn = (cluster: ClusterState | null) => Object.values(cluster?.fencing.devices ?? {});

/** Fence devices for several nodes: a new node needs a plug on each. */
export const sharedDevices = (cluster: ClusterState | null) =>
  devicesIn(cluster).filter(({ plugs }) => Object.keys(plugs).length !== 1);

/**
 * The fence device of a new node where each node has its own, such as a management board. It begins with the kind that
 * the other nodes have.
 */
export function useOwnDevice(cluster: ClusterState | null, server: ServerState | null) {
  const node = server?.hostname ?? "";
  const [like] = devicesIn(cluster);
  const needed = like !== undefined && sharedDevices(cluster).length === 0;
  const [changed, setAnswers] = useState<FencingAnswers | null>(null);
  const [secrets, setSecrets] = useState<Secrets>({});
  // Several makers can use `fence_ipmilan`; the last of them is the general one.
  const maker = allMakers.findLast((each) => isBoard(each) && each.types.includes(like?.type ?? ""));
  const answers: FencingAnswers = {
    maker: maker?.id ?? OTHER,
    type: like?.type ?? "",
    parameters: {},
    boards: {},
    ...changed,
    plugs: { [node]: changed?.plugs[node] ?? node },
  };
  const name = boardName(node);
  const metadata = useFenceType(server?.id ?? "", needed && answers.maker === OTHER ? answers.type : "").data;
  const devices = needed ? devicesOf(answers, secrets, name) : [];
  return {
    needed,
    name,
    answers,
    setAnswers,
    secrets,
    setSecrets,
    devices,
    complete: !needed || fencingIsAnswered(answers, secrets, name, metadata),
    /** What goes into the request: secrets of a server that was chosen before would be refused. */
    ownSecrets: secretsFor(devices, secrets),
  };
}
