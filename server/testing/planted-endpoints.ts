import { featureExcusedEndpoints } from "@/features/testing";
import type { Api, EndpointName } from "@/protocol/api";

/**
 * Endpoints for which the planted-secrets test has no successful answer to search, by reason. It still sends each a request
 * that is refused. Every other endpoint must succeed there once: a GET is called without further work, others need a request.
 */
const byReason = {
  "they return a new secret to its creator, once": [
    "createJoinToken",
    "createPasswordLink",
    "createInvitation",
    "createApiToken",
    "createServiceToken",
  ],
  "they read neither a definition nor a stored secret": [
    "revokeJoinToken",
    "forgetServer",
    "checkAddress",
    "changeRights",
    "disablePerson",
    "endSession",
    "removeSecondFactor",
    "unlinkProvider",
    "withdrawInvitation",
    "readInvitation",
    "acceptInvitation",
    "confirmPassword",
    "changePassword",
    "revokeApiToken",
    "setEmergencies",
  ],
  "they return an operation, which is searched through getOperation": [
    "approveOperation",
    "refuseOperation",
    "withdrawOperation",
    "cancelOperation",
    "acknowledgeEmergency",
  ],
  "they need a directory, whose own test searches for its password": [
    "changeDirectory",
    "testDirectory",
    "checkDirectory",
    "removeDirectory",
  ],
  "they return names, times and settings that the caller has sent": [
    "acknowledgeAttention",
    "withdrawAcknowledgement",
    "compileDraft",
  ],
  "they return what only real nodes can tell": [
    "describeClusterOptions",
    "describeFenceType",
    "describeResourceType",
    "listFenceTypes",
    "listResourceTypes",
    "previewAdoption",
  ],
} satisfies Record<string, EndpointName[]>;

export const excusedEndpoints: readonly EndpointName[] = [
  ...Object.values(byReason).flat(),
  ...featureExcusedEndpoints,
];

export const isCallOf = (endpoint: Api[EndpointName], method: string, address: string): boolean =>
  endpoint.method === method.toLowerCase() &&
  new RegExp(`^${endpoint.path.replace(/\{\w+\}/g, "[^/?]+")}(\\?|$)`).test(address);
