import type { FarmSettings } from "@/features/load-balancing/protocol-settings";

/** The settings for other servers, without the weights and routes of those that leave. */
export const withServers = (settings: FarmSettings, servers: string[]): FarmSettings => ({
  ...settings,
  servers,
  rules: settings.rules.map((rule) => ({
    ...rule,
    weights: Object.fromEntries(Object.entries(rule.weights).filter(([node]) => servers.includes(node))),
    routes: rule.routes.map((route) => ({
      ...route,
      servers: route.servers.filter((node) => servers.includes(node)),
    })),
  })),
});
