import { setTimeout } from "node:timers/promises";
import { HOUR_MS, SECOND_MS } from "@/common/time-units";
import { channelOf } from "@/features/notifications/channels/all";
import type { Message } from "@/features/notifications/channels/channel";
import {
  type NotificationDelivery,
  notificationDeliverySchema,
  notificationKindSchema,
} from "@/features/notifications/protocol";
import type { ChannelStore, OpenChannel } from "@/features/notifications/server/channel-store";
import { mergeMessages } from "@/features/notifications/server/merge-messages";
import type { Outcome } from "@/features/notifications/server/send-message";
import { sendingOrder, waitingFields } from "@/features/notifications/server/sending-order";
import { attentionLevelSchema } from "@/protocol/attention-level";
import { ProblemError } from "@/protocol/problem";
import type { Database } from "@/server/database/database";
import type { Prisma } from "@/server/database/generated/client";
import type { Log } from "@/server/log";

const LOOK_EVERY = SECOND_MS;
/** Then every hour. */
const DELAYS = [10, 30, 60, 120, 300, 600, 1200, 1800].map((seconds) => seconds * SECOND_MS);
const GIVE_UP_AFTER = 24 * HOUR_MS;
/** For each channel and look: merged into one message, or sent one by one. */
const AT_ONCE = 40;
const CLOSE_WITHIN = 2 * SECOND_MS;

type Row = Prisma.NotificationDeliveryGetPayload<object>;
export type Send = (channel: OpenChannel, message: Message) => Promise<Outcome>;

/** Messages wait in the database until a service accepts them, also across restarts of the console. */
export class Outbox {
  readonly #timer: NodeJS.Timeout;
  /** Channels to which something is being sent. */
  readonly #busy = new Map<string, Promise<void>>();
  /** Until when channels get nothing, by their pace or at the service's request. */
  readonly #pausedUntil = new Map<string, number>();
  /** Channels whose last message failed. They get single messages, so that a refused text does not hold up the others. */
  readonly #failing = new Set<string>();

  constructor(
    private readonly parts: {
      database: Database;
      channels: ChannelStore;
      send: Send;
      clusterName: (id: string | null) => string | null;
      log: Log;
      /** The tests' own time. */
      now?: () => number;
    },
  ) {
    this.#timer = setInterval(() => void this.look(), LOOK_EVERY);
  }

  /** Sends what is due: to each channel one after the other, to all at the same time. */
  async look(): Promise<void> {
    const { database, log } = this.parts;
    if (database.state === "down") return;
    try {
      const due = await this.#table.groupBy({
        by: ["channelId"],
        where: { nextAttemptAt: { lte: new Date(this.#now) } },
      });
      await Promise.all(due.map(({ channelId }) => this.#serve(channelId)));
    } catch (error) {
      log.warn({ err: error }, "waiting notifications could not be read");
    }
  }

  /** The channel was saved or has passed a test, so what waits for a retry is sent at once. */
  async resume(channelId: string): Promise<void> {
    this.#pausedUntil.delete(channelId);
    await this.#retryOthers(channelId);
  }

  /** Waits briefly for messages that are being sent. Those that do not finish are sent again after the next start. */
  async close(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.race([Promise.all(this.#busy.values()), setTimeout(CLOSE_WITHIN, null, { ref: false })]);
  }

  async #serve(channelId: string): Promise<void> {
    if (this.#busy.has(channelId) || (this.#pausedUntil.get(channelId) ?? 0) > this.#now) return;
    const sending = this.#sendDue(channelId).catch((error) =>
      this.parts.log.warn({ err: error, channelId }, "notifications could not be sent"),
    );
    this.#busy.set(channelId, sending);
    await sending;
    this.#busy.delete(channelId);
  }

  async #sendDue(channelId: string): Promise<void> {
    const rows = await this.#readDue(channelId);
    const [first, ...others] = rows.map((row) => this.#messageOf(row));
    if (!first) return;
    const channel = await this.parts.channels.open(channelId).catch(unreadable);
    if (channel instanceof ProblemError) {
      await this.#attempt(channelId, rows, async () => ({ sent: false, said: channel.problem.message }));
      return;
    }
    if (!channel.enabled) return this.#giveUp(rows);
    const { limits } = channelOf(channel.kind);
    if (!limits) {
      for (const row of rows)
        if (!(await this.#attempt(channelId, [row], () => this.parts.send(channel, this.#messageOf(row)))))
          break;
      return;
    }
    const { message, count } = mergeMessages(channel, first, this.#failing.has(channelId) ? [] : others);
    await this.#attempt(channelId, rows.slice(0, count), () => this.parts.send(channel, message));
    this.#pause(channelId, limits.gapMs);
  }

  /** The next messages, in the order of sending. */
  async #readDue(channelId: string): Promise<Row[]> {
    const waiting = await this.#table.findMany({
      where: { channelId, nextAttemptAt: { not: null } },
      orderBy: { number: "asc" },
      select: waitingFields,
    });
    const numbers = sendingOrder(waiting, this.#now).slice(0, AT_ONCE);
    const rows = await this.#table.findMany({ where: { number: { in: numbers } } });
    return rows.sort((a, b) => numbers.indexOf(a.number) - numbers.indexOf(b.number));
  }

  /** Sends one message for these rows, and returns whether the service accepted it. */
  async #attempt(channelId: string, rows: Row[], send: () => Promise<Outcome>): Promise<boolean> {
    const triedAt = new Date(this.#now);
    const retryAt = ({ attempts }: Row) => triedAt.getTime() + (DELAYS[attempts] ?? HOUR_MS);
    // First the next attempt: if the console ends while it sends, the message is sent again rather than lost.
    for (const row of rows) {
      const { number, attempts } = row;
      const { count } = await this.#table.updateMany({
        where: { number, state: "waiting", attempts },
        data: { attempts: attempts + 1, triedAt, nextAttemptAt: new Date(retryAt(row)) },
      });
      if (count === 0) return false;
    }
    const { sent, said, pauseMs, refusedRecipients = [] } = await send();
    await this.parts.channels.noteResult(channelId, sent ? null : said, this.#now);
    if (sent) {
      this.#failing.delete(channelId);
      await this.#table.updateMany({
        where: { number: { in: rows.map(({ number }) => number) } },
        data: {
          state: "sent",
          sentAt: new Date(this.#now),
          nextAttemptAt: null,
          error: null,
          refusedRecipients,
        },
      });
      await this.#retryOthers(channelId);
      return true;
    }
    const resumeAt = pauseMs === undefined ? null : this.#pause(channelId, pauseMs);
    if (resumeAt === null) this.#failing.add(channelId);
    for (const row of rows) {
      const next = resumeAt ?? retryAt(row);
      const isOver = next - row.dueAt.getTime() > GIVE_UP_AFTER;
      const data = isOver ? { state: "given-up", nextAttemptAt: null } : { nextAttemptAt: new Date(next) };
      await this.#table.updateMany({ where: { number: row.number }, data: { ...data, error: said } });
    }
    return false;
  }

  /** Never shortens a pause. Returns its end. */
  #pause(channelId: string, ms: number): number {
    const until = Math.max(this.#pausedUntil.get(channelId) ?? 0, this.#now + ms);
    this.#pausedUntil.set(channelId, until);
    return until;
  }

  async #giveUp(rows: Row[]): Promise<void> {
    await this.#table.updateMany({
      where: { number: { in: rows.map(({ number }) => number) } },
      data: { state: "given-up", nextAttemptAt: null },
    });
  }

  /** The service accepts messages again, so earlier failed ones are retried at once. */
  async #retryOthers(channelId: string): Promise<void> {
    await this.#table.updateMany({
      where: { channelId, state: "waiting", attempts: { gt: 0 } },
      data: { nextAttemptAt: new Date(this.#now) },
    });
  }

  #messageOf({ id, title, text, level, kind, clusterId, at }: Row): Message {
    return {
      id,
      title,
      text,
      kind,
      cluster: this.parts.clusterName(clusterId),
      at: at.getTime(),
      level: attentionLevelSchema.parse(level),
    };
  }

  get #table() {
    return this.parts.database.prisma.notificationDelivery;
  }

  get #now(): number {
    return this.parts.now?.() ?? Date.now();
  }
}

/** A channel that cannot be read may be repaired before its messages are given up. */
function unreadable(thrown: unknown): ProblemError {
  if (thrown instanceof ProblemError && thrown.problem.code === "notification-channel.unreadable")
    return thrown;
  throw thrown;
}

/** Newest first. */
export async function listDeliveries(
  database: Database,
  { before, limit }: { before?: number; limit: number },
): Promise<NotificationDelivery[]> {
  database.require();
  const rows = await database.prisma.notificationDelivery.findMany({
    where: before === undefined ? {} : { number: { lt: before } },
    orderBy: { number: "desc" },
    take: limit,
  });
  return rows.map((row) => {
    const { id, number, channelId, clusterId, title, text, attempts, error, state } = row;
    return notificationDeliverySchema.parse({
      id,
      number,
      channelId,
      clusterId,
      title,
      text,
      attempts,
      error,
      state,
      kind: notificationKindSchema.parse(row.kind),
      level: row.level,
      at: row.at.getTime(),
      nextAttemptAt: row.nextAttemptAt?.getTime() ?? null,
      sentAt: row.sentAt?.getTime() ?? null,
      ...(row.refusedRecipients.length > 0 && { refusedRecipients: row.refusedRecipients }),
    });
  });
}
