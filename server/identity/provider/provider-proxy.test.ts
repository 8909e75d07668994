import { expect, it, onTestFinished } from "vitest";
import { HttpReceiver } from "@/lab/stand/http-receiver";
import { IdentityProvider } from "@/server/identity/provider/identity-provider";
import { LoopbackProxy } from "@/server/outgoing/testing/loopback-proxy";

it("asks the identity provider through the proxy, and names the proxy when it refuses", async () => {
  const proxy = await LoopbackProxy.start();
  const server = await HttpReceiver.start();
  onTestFinished(() => proxy.close().then(() => server.close()));
  const issuer = `http://id.test:${server.port}`;
  const described = { issuer, authorization_endpoint: `${issuer}/auth`, token_endpoint: `${issuer}/token` };
  server.answer = {
    status: 200,
    headers: { "content-type": "application/json" },
    body: JSON.stringify(described),
  };
  const settings = { issuer, clientId: "console", secretFile: "", name: "Test" };
  const provider = new IdentityProvider(settings, "secret", proxy.settings);

  const { begun } = await provider.begin("https://console.test/back", false);
  proxy.refusal = 403;
  await expect(provider.finish(`code=1&state=${begun.state}`, begun)).rejects.toMatchObject({
    problem: { code: "provider.proxy-failed" },
  });
  expect(proxy.asked).toEqual([`GET ${issuer}/.well-known/openid-configuration`, `POST ${issuer}/token`]);
});
