import { readCmap } from "@/agent/corosync/cmap";
import {
  raiseQdevicePriority,
  readCertificate,
  removeWitnessKeys,
  requestCertificate,
  resetQdevicePriority,
  startQdevice,
  stopQdevice,
  takeCertificate,
} from "@/agent/corosync/qdevice";
import {
  connectedClusters,
  isQnetdStopped,
  readAuthority,
  signCertificate,
  startQnetd,
  stopQnetd,
} from "@/agent/corosync/qnetd";
import { witnessVotes } from "@/agent/corosync/quorum-tool";
import { registerClient, revokeClient } from "@/agent/corosync/witness-clients";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { problemError } from "@/protocol/phrase";

export const serveAsWitness: Executor<"witness.serve"> = async ({ seconds }, context) => {
  const authority = await readAuthority();
  await startQnetd(Math.min(seconds * 1000, context.remainingMs()));
  return waitUntil(
    context,
    seconds,
    () =>
      connectedClusters().then(
        () => ({ authority }),
        () => false as const,
      ),
    () => problemError({ code: "witness.not-answering", params: { seconds } }),
  );
};

/** The witness knows a cluster by the name that Corosync has in memory, and holds the certificate against it. */
export const requestWitnessCertificate: Executor<"witness.request-certificate"> = async ({
  clusterName,
  authority,
}) => {
  const inMemory = (await readCmap("icmap", "totem.cluster_name")).get("totem.cluster_name");
  if (inMemory !== clusterName) throw oldName(clusterName, inMemory ?? "");
  // Not when it connects: a node then has neither `two_node` nor the vote, and a reload of systemd can take long.
  await raiseQdevicePriority();
  return { request: (await requestCertificate(clusterName, authority)).toString("base64") };
};

const oldName = (cluster: string, inMemory: string) =>
  problemError({ code: "witness.old-name", params: { cluster, inMemory } });

export const signWitnessCertificate: Executor<"witness.sign-certificate"> = async (input) => {
  const certificate = await signCertificate(input.clusterName, Buffer.from(input.request, "base64"));
  await registerClient(input.serverId, input.clusterName, certificate);
  return { certificate: certificate.toString("base64") };
};

export const readWitnessCertificate: Executor<"witness.read-certificate"> = async () => ({
  certificate: (await readCertificate())?.toString("base64") ?? null,
});

export const registerWitnessCertificate: Executor<"witness.register-certificate"> = async (input) => ({
  isRevoked: await registerClient(
    input.serverId,
    input.clusterName,
    Buffer.from(input.certificate, "base64"),
  ),
});

export const revokeAtWitness: Executor<"witness.revoke"> = async ({ serverId }) => ({
  isKnown: await revokeClient(serverId),
});

export const connectToWitness: Executor<"witness.connect"> = async ({ certificate, seconds }, context) => {
  if (certificate !== null) await takeCertificate(Buffer.from(certificate, "base64"));
  await startQdevice("restart", Math.min(seconds * 1000, context.remainingMs()));
  return waitUntil(
    context,
    seconds,
    async () => (await witnessVotes()) && {},
    () => problemError({ code: "witness.no-vote", params: { seconds } }),
  );
};

export const disconnectFromWitness: Executor<"witness.disconnect"> = async (_, context) => {
  // First, so that a failure leaves the node connected.
  await resetQdevicePriority();
  await stopQdevice(Math.min(60_000, context.remainingMs()));
  await removeWitnessKeys();
  return {};
};

/** Its connections end a moment after the nodes' programs did. Others' are never cut. */
export const retireWitness: Executor<"witness.retire"> = async ({ clusterName, seconds }, context) => {
  if (await isQnetdStopped()) return { stopped: true };
  const left = await waitUntil(
    context,
    seconds,
    async () => {
      const clusters = await connectedClusters();
      return clusters.includes(clusterName) ? false : clusters;
    },
    () => problemError({ code: "witness.still-connected", params: { cluster: clusterName, seconds } }),
  );
  if (left.length > 0) return { stopped: false };
  await stopQnetd(context.remainingMs());
  return { stopped: true };
};
