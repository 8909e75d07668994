import type { TriedDialog } from "@/e2e/tried-dialog";
import type { Played } from "@/lab/torture/month/played";
import type { EndpointName } from "@/protocol/api";
import type { Edit } from "@/protocol/edit";
import type { OperationType } from "@/protocol/operation";
import type { TriedRequest } from "@/protocol/testing/bad-fields";

/**
 * What a feature adds to the tests that walk through all operations, edits, dialogs and endpoints. Declare it
 * `satisfies FeatureCases`. Vitest, Playwright and the torture all load it, so it must not import a test runner.
 */
export interface FeatureCases {
  /** Bad values of its operations, without `id` and `type` (server/testing/bad-requests.ts). */
  requests?(clusterId: string, freeServerIds: string[]): Partial<Record<OperationType, TriedRequest>>;
  /** Bad values of its edits (compiler/editing/bad-edits.test.ts). */
  edits?: Partial<Record<Edit["type"], TriedRequest>>;
  /** Dialogs that e2e/dialogs.e2e.ts opens, by the name of the test's step. */
  dialogs?: Record<string, TriedDialog>;
  /** Its other dialogs by kind, each with the test that tries it, as `file › words`. */
  dialogsElsewhere?: Record<string, string>;
  /** How the second-month test plays each operation (lab/torture/month/coverage.ts). */
  secondMonth?: Partial<Record<OperationType, Played>>;
  /** Bad values for names in paths and queries that only its endpoints have (server/testing/bad-addresses.ts). */
  badInAddress?: Record<string, string[]>;
  /** An accepted value for each of these names that is required. */
  goodInAddress?: Record<string, string>;
  /** Endpoints whose answers the planted-secrets test does not search, by reason (server/testing/planted-endpoints.ts). */
  excusedEndpoints?: Record<string, EndpointName[]>;
}
