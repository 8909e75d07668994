import type { BackupPlan, WrittenPlan } from "@/features/backups/protocol";
import type { BackupPlace, BackupSecrets } from "@/features/backups/protocol-places";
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
  audit,
}: FeatureParts): Pick<Handlers, "getBackups" | "startBackup" | "downloadBackup" | "changeBackupPlan"> {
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
    async downloadBackup({ params }) {
      const backup = await backups.complete(params.id);
      if (!backup) throw problemError({ code: "backup.unknown" });
      await audit.requireStored();
      const { name, size } = backup;
      const place = withCurrentKey(backup.place, await plans.read());
      const text = await openPlace(place, (await plans.secrets()) ?? {}, data)
        .read(name)
        .catch(refuse);
      if (!text) throw problemError({ code: "backup.gone", params: { name } });
      return { name, type: "application/octet-stream", size, text };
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

/** The console keeps only the key of the plan's store. @throws ProblemError `backup.other-store` */
function withCurrentKey(place: BackupPlace, plan: BackupPlan | null): BackupPlace {
  if (place.kind !== "s3") return place;
  if (plan?.place.kind !== "s3" || plan.place.endpoint !== place.endpoint)
    throw problemError({ code: "backup.other-store", params: { endpoint: place.endpoint } });
  return { ...place, accessKey: plan.place.accessKey };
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
  if (place.kind === "s3" && !secretKey) throw wrong({ "secrets.secretKey": "value.missing" });
  // Only an empty passphrase switches encryption off, not a missing or unreadable one.
  if (!kept && secrets.passphrase === undefined) throw wrong({ "secrets.passphrase": "value.missing" });
  const passphrase = secrets.passphrase ?? kept?.passphrase;
  if (place.kind === "s3" && !passphrase) throw wrong({ "secrets.passphrase": "backup.store-in-clear" });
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
