import { z } from "zod";
import {
  defineChannel,
  jsonRequest,
  noSettings,
  receiverSchema,
  refusedStatus,
  secretUrl,
  wordSchema,
} from "@/features/notifications/channels/channel";

/** For the user's own programs. docs/manual/en/15-monitoring.md describes body and signature. */
export const webhook = defineChannel({
  settings: noSettings,
  secrets: z.strictObject({ url: receiverSchema, signingSecret: wordSchema.min(16) }),
  form: [secretUrl, { name: "signingSecret", input: "password", secret: true }],
  request({ secrets: { url, signingSecret } }, message, { now, hmac }) {
    const request = jsonRequest(url, message);
    const timestamp = String(Math.floor(now / 1000));
    return {
      ...request,
      headers: {
        ...request.headers,
        "understudy-timestamp": timestamp,
        "understudy-signature": `sha256=${hmac(signingSecret, `${timestamp}.${request.body}`, "hex")}`,
      },
    };
  },
  refusal: refusedStatus,
});
