import { once } from "node:events";
import { createServer } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { openPorts } from "@/server/load/open-ports";

it.each([
  ["a small console takes agents as soon as it answers browsers", 1000, true],
  ["a large console answers browsers before it takes agents", 1001, false],
])(
  "%s",
  async (_, joinedServers, takesAgents) => {
    const servers = { agents: createServer(), browsers: createServer() };
    onTestFinished(() => {
      for (const server of Object.values(servers)) server.close();
    });
    const on = { port: 0, bind: "127.0.0.1", settings: { port: "PORT", bind: "BIND" } };
    const opened = openPorts(servers, { agents: on, browsers: on }, joinedServers);
    await once(servers.browsers, "listening");
    expect(servers.agents.listening).toBe(takesAgents);
    await opened;
    expect(servers.agents.listening).toBe(true);
  },
  20_000,
);
