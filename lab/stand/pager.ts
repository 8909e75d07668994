import { HttpReceiver } from "@/lab/stand/http-receiver";
import type { Stand } from "@/lab/stand/stand";

export interface Paged {
  /** On the monotonic clock. */
  at: number;
  title: string;
  text: string;
}

/** Adds a webhook channel to a console. `pages` grows with its messages. */
export async function startPager(
  { client }: Pick<Stand, "client">,
  name: string,
  kinds: ("service-down" | "failover" | "at-risk" | "recovered")[],
): Promise<{ pages: Paged[]; close(): Promise<void> }> {
  const receiver = await HttpReceiver.start();
  const pages: Paged[] = [];
  receiver.answerTo = ({ body }) => {
    const { title, text } = JSON.parse(body);
    pages.push({ at: performance.now(), title, text });
    return receiver.answer;
  };
  await client.call("createNotificationChannel", {
    body: {
      name,
      enabled: true,
      rule: { clusters: null, level: "at-risk", kinds, quietHours: null, timeZone: "UTC", language: "en" },
      target: {
        kind: "webhook",
        settings: {},
        secrets: { url: receiver.url, signingSecret: "x".repeat(20) },
      },
    },
  });
  return { pages, close: () => receiver.close() };
}
