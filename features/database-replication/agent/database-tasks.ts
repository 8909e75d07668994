import type { Executor } from "@/agent/tasks/task-context";
import { askResourceAgent as ask } from "@/features/database-replication/agent/ask-resource-agent";
import { awaitCopy } from "@/features/database-replication/agent/await-copy";
import { chooseVersion } from "@/features/database-replication/agent/choose-version";
import {
  databaseTasks,
  inspectionSchema,
  PREVIEW_SECONDS,
  previewSchema,
  sourceSchema,
} from "@/features/database-replication/protocol";

const inspect: Executor<"database.inspect"> = async (input) =>
  inspectionSchema.parse(await ask("inspect", input));
const preview: Executor<"database.preview"> = async (input) =>
  previewSchema.parse(await ask("preview", input, PREVIEW_SECONDS * 1000));
const initialise: Executor<"database.initialise"> = (input) => ask("initialise", input).then(() => ({}));
const prepare: Executor<"database.prepare"> = async (input) =>
  databaseTasks["database.prepare"].result.parse(await ask("prepare", input));
const request: Executor<"database.request"> = (input) => ask(input.action, input).then(() => ({}));
const describe: Executor<"database.describe"> = async (input) =>
  sourceSchema.parse(await ask("describe", input));
const enrol: Executor<"database.enrol"> = (input) => ask("enrol", input).then(() => ({}));
const remove: Executor<"database.remove"> = (input) => ask(input.action, input).then(() => ({}));
const repair: Executor<"database.repair"> = (input) => ask("repair", input).then(() => ({}));
const connect: Executor<"database.connect"> = async (input) =>
  databaseTasks["database.connect"].result.parse(await ask("connect", input));

export const databaseExecutors = {
  "database.inspect": inspect,
  "database.preview": preview,
  "database.choose-version": chooseVersion,
  "database.initialise": initialise,
  "database.prepare": prepare,
  "database.request": request,
  "database.describe": describe,
  "database.enrol": enrol,
  "database.remove": remove,
  "database.repair": repair,
  "database.connect": connect,
  "database.await-copy": awaitCopy,
} as const;
