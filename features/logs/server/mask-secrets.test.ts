import { generateKeyPairSync } from "node:crypto";
import { describe, expect, it } from "vitest";
import { LOG_TEXT_MAX } from "@/features/logs/protocol";
import { maskedJson, maskLines, maskOutput, secretMask } from "@/features/logs/server/mask-secrets";
import { MASK } from "@/protocol/secret-name";

const mask = secretMask(["s3cr&t value", "abc"]);

describe("secrets in logs", () => {
  it.each([
    ["known", "login with s3cr&t value failed", `login with ${MASK} failed`],
    ["known, in an address", "GET /?x=s3cr%26t%20value", `GET /?x=${MASK}`],
    ["by name", "fence_x: passwd=hunter2, ip=10.0.0.1", `fence_x: passwd=${MASK}, ip=10.0.0.1`],
    ["a number", "passwd=123456 token=1000", `passwd=${MASK} token=1000`],
    ["known, in XML", 'value="s3cr&amp;t value"', `value="${MASK}"`],
    ["by name in JSON", '{"api_key": "q1w2e3", "port": 5}', `{"api_key": "${MASK}", "port": 5}`],
    [
      "after an option",
      "fence_ipmilan --ip 10.0.0.1 --password hunter2",
      `fence_ipmilan --ip 10.0.0.1 --password ${MASK}`,
    ],
    ["in an address", "postgres://app:hunter2@db/shop", `postgres://app:${MASK}@db/shop`],
    ["in a header", "authorization: Bearer abcdefghijkl", `authorization: Bearer ${MASK}`],
    [
      "in Pacemaker's changes",
      `++ <nvpair id="p" name="password" value="old one"/>`,
      `++ <nvpair id="p" name="password" value="${MASK}"/>`,
    ],
    [
      "in Pacemaker's changes of a value",
      "+  /cib/configuration/resources/primitive[@id='f']/nvpair[@id='f-passwd']:  @value=new one",
      `+  /cib/configuration/resources/primitive[@id='f']/nvpair[@id='f-passwd']:  @value=${MASK}`,
    ],
  ])("are masked: %s", (_how, text, masked) => {
    expect(mask(text)).toBe(masked);
  });

  it.each([
    "Token has not been received in 750 ms",
    "totem token: 1000",
    `sha256 ${"0a".repeat(32)}`,
    "abc is too short to be told from a word",
    'unknown directive "gzipp" in /etc/nginx/nginx.conf:13',
    "Result of start operation for Web-Server on alpha: not installed",
  ])("leave other texts alone: %s", (text) => {
    expect(mask(text)).toBe(text);
  });

  it.each(["pass.", "a", '<nvpair name="pass" ', "eyJ-", "--pass ", "pass ", 'pass="'])(
    "do not keep the console busy, whatever a client had logged: %s…",
    (part) => {
      const began = performance.now();
      mask(part.repeat(4000).slice(0, 500));
      expect(performance.now() - began).toBeLessThan(1000);
    },
  );

  const shown = (texts: string[]) =>
    maskLines(
      texts.map((text) => ({ program: "x", text })),
      mask,
    ).map(({ text }) => text);

  it("are masked where a private key is printed over many lines", () => {
    const lines = ["-----BEGIN RSA PRIVATE KEY-----", "MIIEow", "-----END RSA PRIVATE KEY-----", "done"];
    expect(shown(lines)).toEqual([MASK, MASK, MASK, "done"]);
  });

  it("are masked in any two or more lines of a private key", () => {
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-384" });
    const key = String(privateKey.export({ type: "pkcs8", format: "pem" }))
      .trim()
      .split("\n");
    for (let from = 0; from < key.length; from++)
      for (let to = from + 2; to <= key.length; to++)
        expect(new Set(shown(key.slice(from, to))), `${from} to ${to}`).toEqual(new Set([MASK]));
  });

  it("do not hide the rest of the log after a key that never ends", () => {
    expect(shown(["-----BEGIN PRIVATE KEY-----", ...Array(200).fill("a line")]).at(-1)).toBe("a line");
  });

  it("do not make a line longer than its limit", () => {
    const [text] = shown(["pass=1 ".repeat(LOG_TEXT_MAX).slice(0, LOG_TEXT_MAX - 1)]);
    expect(text).toHaveLength(LOG_TEXT_MAX);
  });

  it("leave no half of a secret where the agent has cut, and do not show whether there was one", () => {
    const cutAt = (half: string) => shown([half.padStart(LOG_TEXT_MAX, "x ")]);
    expect(cutAt("s3cr&t v")).toEqual(cutAt("a guess!"));
    expect(maskOutput("cr&t value".padEnd(LOG_TEXT_MAX, " x"), mask)).not.toContain("value");
  });

  it("are masked in JSON by their names, and codes of problems are kept", () => {
    const values = {
      code: "reason.x",
      tokenMs: 1000,
      parameters: { monitor_password: "hunter 2", ip: "192.0.2.1" },
    };
    const masked = { ...values, parameters: { monitor_password: MASK, ip: "192.0.2.1" } };
    expect(JSON.parse(maskedJson(values, mask))).toEqual(masked);
  });
});
