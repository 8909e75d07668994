import type { BackupPlan, WrittenPlan } from "@/features/backups/protocol";
import type { BackupSecrets } from "@/features/backups/protocol-places";
import { BackupRunner } from "@/features/backups/server/backup-runner";
import { BackupStore } from "@/features/backups/server/backup-store";
import { isDue, notAhead } from "@/features/backups/server/due";
import { openPlace } from "@/features/backups/server/places/open-place";
import { PlanStore } from "@/features/backups/server/plan-store";
import { type FieldCode, problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";
import { Refusal } from "@/server/backup/refusal";
import { type FeatureParts, oncePerConsole } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";
import { nextDaily } from "@/server/schedule/calendar";
import type { Schedule } from "@/server/schedule/schedule";
import type { Ending } from "@/server/shut-down";

/** The handlers of features/backups/protocol.ts. */
export function backupHandlers({
  database,
  secretsKey,
  data,
}: FeatureParts): Pick<Handlers, "getBackups" | "startBackup" | "changeBackupPlan"> {
  const [plans, backups] = [new PlanStore(database, secretsKey), new BackupStore(database)];
  return {
    async getBackups({ query }) {
      const [plan, lastGood, list] = await Promise.all([
        plans.read(),
        backups.lastGood(),
        backups.list(query),
      ]);
      const nextAt = plan?.enabled ? nextDaily(plan.time, Date.now()) : null;
      return { plan, nextAt, lastGood, backups: list };
    },
    async startBackup({ by }) {
      const plan = await plans.read();
      if (!plan) throw problemError({ code: "backup.not-set-up" });
      const list = await backups.list();
      if (list.some(({ endedAt }) => endedAt === null)) throw problemError({ code: "backup.running" });
      return backups.request(plan.place, by.user.name);
    },
    async changeBackupPlan({ body, by }) {
      const secrets = secretsAfter(body, await plans.read(), await plans.secrets());
      await openPlace(body.place, secrets, data).check().catch(refuse);
      return plans.write(body, secrets, by.user.name);
    },
  };
}

const runnerOf = oncePerConsole(
  (parts) =>
    new BackupRunner(parts, new PlanStore(parts.database, parts.secretsKey), new BackupStore(parts.database)),
);

export const startBackups = (parts: FeatureParts): Ending[] => [["backups", () => runnerOf(parts).close()]];

export function backupSchedule(parts: FeatureParts): Schedule {
  const [plans, backups] = [new PlanStore(parts.database, parts.secretsKey), new BackupStore(parts.database)];
  return {
    async duties(now) {
      const plan = await plans.read();
      if (!plan) return [];
      const known = await backups.list();
      const last = notAhead(known, now).find(({ by }) => by === null);
      if (known.some(({ endedAt }) => endedAt === null) || !isDue(plan, last, now)) return [];
      return [{ clusterId: null, start: () => backups.request(plan.place, null) }];
    },
    follow: () => runnerOf(parts).wake(),
  };
}

/** Secrets that are not given stay, but the store's key only for the same store. @throws ProblemError */
function secretsAfter(
  { place, secrets }: WrittenPlan,
  before: BackupPlan | null,
  kept: BackupSecrets | null,
): BackupSecrets {
  const isSame =
    place.kind === "s3" && before?.place.kind === "s3" && before.place.endpoint === place.endpoint;
  const secretKey = secrets.secretKey || (isSame ? kept?.secretKey : undefined);
  // What cannot be read cannot stay, and later backups would not be encrypted.
  if (before?.unreadable && secrets.passphrase === undefined)
    throw wrong({ "secrets.passphrase": "value.missing" });
  const passphrase = secrets.passphrase ?? kept?.passphrase;
  if (place.kind === "s3" && !secretKey) throw wrong({ "secrets.secretKey": "value.missing" });
  if (place.kind === "s3" && !place.endpoint.startsWith("https:") && !passphrase)
    throw wrong({ "place.endpoint": "backup.store-in-clear" });
  return {
    ...(passphrase ? { passphrase } : {}),
    ...(place.kind === "s3" && secretKey ? { secretKey } : {}),
  };
}

const wrong = (fields: Record<string, FieldCode>) =>
  problemError({ code: "input.invalid", detail: { fields } });

function refuse(thrown: unknown): never {
  if (!(thrown instanceof Refusal) || !thrown.phrase) throw thrown;
  const { code, params, fallback } = thrown.phrase;
  throw new ProblemError({ code, params, message: fallback }, { cause: thrown });
}
