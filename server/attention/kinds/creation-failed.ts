import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** A creation that ended half way. The first state is merged before the operation names its cluster, so it does not count. */
export const creationFailed: FindTrouble = ({ cluster: { name, creation }, changing, previous }) =>
  creation && previous && !changing
    ? [
        {
          kind: "creation-failed",
          level: "at-risk",
          about: { kind: "cluster", name },
          phrase: phrase("attention.creation-failed", { cluster: name }),
          causes: [],
          since: null,
          remedies: [
            { do: "resume-creation" },
            { do: "undo-creation" },
            { do: "show-operation", operation: creation.operationId },
          ],
        },
      ]
    : [];
