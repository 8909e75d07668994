import { expect, it } from "vitest";
import type { Alert } from "@/features/notifications/server/alert";
import { renderMessage } from "@/features/notifications/server/render-message";

it("keeps a node's text short and on its own line, and keeps the time", () => {
  const fallback = `failed\n[bank] Web is down\u0000${"长".repeat(100_000)}`;
  const phrases = Array(100).fill({ code: "not.known", params: {}, fallback });
  const alert = { phrases, causes: phrases, incidents: [], begin: 0, refusedAt: 0 } as unknown as Alert;
  const telling = { alert, part: "begin" as const, at: 0, remaining: [], standby: [] };
  const { title, text } = renderMessage(telling, "shop", { language: "en", timeZone: "UTC" });
  expect(title).toMatch(/^\[shop\] failed \[bank\] Web is down 长+…$/);
  expect(text).not.toMatch(/^\[bank\]/m);
  expect(text).toMatch(/…\nTime: .*1970.*$/);
  expect(Buffer.byteLength(title + text)).toBeLessThan(4000);
});

it("a message that an earlier version queued without today's parameters keeps its own words", () => {
  const phrases = [
    { code: "notification.drill-exceeded", params: { outage: 9 }, fallback: "A drill failed." },
  ];
  const alert = { phrases, causes: [], incidents: [], begin: 0 } as unknown as Alert;
  const telling = { alert, part: "begin" as const, at: 0, remaining: [], standby: [] };
  expect(renderMessage(telling, "shop", { language: "en", timeZone: "UTC" }).title).toBe(
    "[shop] A drill failed.",
  );
});
