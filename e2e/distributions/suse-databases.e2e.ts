import { installCrashAndRemove, test } from "@/e2e/distributions/database-cases";
import { engineNames, engineSchema } from "@/features/database-replication/protocol";

test.use({ standName: "suse-databases", labOptions: { suite: "suse", servers: 3 } });
test.setTimeout(840_000);

for (const engine of engineSchema.options)
  test(`${engineNames[engine]} is installed in SUSE's layout, survives a crash, and is given back`, ({
    signedIn,
    stand,
    clusterId,
  }) => installCrashAndRemove(signedIn, stand, clusterId, engine));
