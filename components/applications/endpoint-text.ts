import type { Endpoint } from "@/protocol/application";

export const endpointText = ({ address, port }: Endpoint): string =>
  port === null ? address : `${address.includes(":") ? `[${address}]` : address}:${port}`;
