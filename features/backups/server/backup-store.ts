import { randomUUID } from "node:crypto";
import { type Backup, backupSchema } from "@/features/backups/protocol";
import { type BackupPlace, backupPlaceSchema } from "@/features/backups/protocol-places";
import { fullName } from "@/features/backups/server/places/open-place";
import type { Phrase } from "@/protocol/problem";
import type { Database } from "@/server/database/database";
import type { Prisma } from "@/server/database/generated/client";
import { type PageQuery, unknownCursor } from "@/server/http/list-page";

const SHOWN = 50;

type Row = Prisma.BackupGetPayload<object>;
/** A file of the schedule or of Back Up Now. */
export interface StoredFile {
  id: string;
  name: string;
  place: BackupPlace;
  requestedAt: number;
}

/** The list of backups, in the database. */
export class BackupStore {
  constructor(private readonly database: Database) {}

  /** Newest first. */
  async list({ before, limit = SHOWN }: PageQuery = {}): Promise<Backup[]> {
    if (before && (await this.#table.count({ where: { id: before } })) === 0) throw unknownCursor();
    const rows = await this.#table.findMany({
      orderBy: [{ requestedAt: "desc" }, { id: "desc" }],
      ...(before ? { cursor: { id: before }, skip: 1 } : {}),
      take: limit,
    });
    return rows.map(shown);
  }

  async lastGood(): Promise<Backup | null> {
    const where = { state: "succeeded", deletedAt: null, ...notAhead() };
    const row = await this.#table.findFirst({ where, orderBy: { requestedAt: "desc" } });
    return row && shown(row);
  }

  /** `by`: null for the schedule. */
  async request(place: BackupPlace, by: string | null): Promise<Backup> {
    const requestedAt = new Date();
    const name = `understudy-${requestedAt.toISOString().replace(/[-:.]/g, "")}.backup`;
    const data = { id: randomUUID(), by, requestedAt, state: "waiting", place, name };
    return shown(await this.#table.create({ data }));
  }

  /** A complete backup that the schedule has not deleted. */
  async complete(id: string): Promise<(StoredFile & { size: number }) | null> {
    const row = await this.#table.findFirst({ where: { id, state: "succeeded", deletedAt: null } });
    return row && { ...fileOf(row), size: Number(row.bytes) };
  }

  async forget(id: string): Promise<void> {
    await this.#table.delete({ where: { id } });
  }

  /** Those in this state, oldest first. */
  async inState(state: "waiting" | "running"): Promise<StoredFile[]> {
    return (await this.#table.findMany({ where: { state }, orderBy: { requestedAt: "asc" } })).map(fileOf);
  }

  async started(id: string): Promise<void> {
    await this.#table.update({ where: { id }, data: { state: "running" } });
  }

  /** May arrive after the end, and then changes nothing. */
  async progress(id: string, progress: number): Promise<void> {
    await this.#table.updateMany({ where: { id, state: "running" }, data: { progress } });
  }

  async succeeded(id: string, bytes: number): Promise<void> {
    const data = { state: "succeeded", progress: 1, bytes, endedAt: new Date() };
    await this.#table.update({ where: { id }, data });
  }

  async failed(id: string, problem: Phrase): Promise<void> {
    await this.#table.update({ where: { id }, data: { state: "failed", problem, endedAt: new Date() } });
  }

  /** Files of the schedule in this place and state, without the newest `keep`. */
  async surplus(place: BackupPlace, state: "succeeded" | "failed", keep: number): Promise<StoredFile[]> {
    const where = { by: null, state, deletedAt: null, place: { equals: place }, ...notAhead() };
    return (await this.#table.findMany({ where, orderBy: { requestedAt: "desc" }, skip: keep })).map(fileOf);
  }

  async deleted(id: string): Promise<void> {
    await this.#table.update({ where: { id }, data: { deletedAt: new Date() } });
  }

  get #table() {
    this.database.require();
    return this.database.prisma.backup;
  }
}

/** Without backups from a time when the clock was ahead: they would count as the newest until their time comes. */
const notAhead = () => ({ requestedAt: { lte: new Date() } });

const fileOf = ({ id, name, place, requestedAt }: Row): StoredFile => ({
  id,
  name,
  requestedAt: requestedAt.getTime(),
  place: backupPlaceSchema.parse(place),
});

function shown({ place, name, requestedAt, endedAt, deletedAt, bytes, ...row }: Row): Backup {
  return backupSchema.parse({
    ...row,
    requestedAt: requestedAt.getTime(),
    endedAt: endedAt?.getTime() ?? null,
    deletedAt: deletedAt?.getTime() ?? null,
    bytes: bytes === null ? null : Number(bytes),
    file: fullName(backupPlaceSchema.parse(place), name),
  });
}
