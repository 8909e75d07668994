import { offerVersion } from "@/agent/distribution/module-streams";
import type { Executor } from "@/agent/tasks/task-context";
import { engineNames, enginePackages, oldestVersions } from "@/features/database-replication/protocol";
import { problemError } from "@/protocol/phrase";

/** The default versions of EL 8 and 9 are too old. Newer ones are in a module with the engine's name. */
export const chooseVersion: Executor<"database.choose-version"> = async ({ engine, node, version }) => {
  const oldest = oldestVersions[engine];
  if (await offerVersion(enginePackages[engine], engine, { version: version ?? oldest, orNewer: !version }))
    return {};
  throw problemError({
    code: "replication.not-offered",
    params: { node, engine: engineNames[engine], version: version ?? `≥ ${oldest}` },
  });
};
