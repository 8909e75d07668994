"use client";
import { useTranslations } from "use-intl";
import type { ApplicationProps } from "@/components/feature-ui";
import { CopyValue } from "@/components/ui/copy-text";
import type { Endpoint } from "@/protocol/application";

const commands = {
  postgresql: ({ address, port }: Endpoint) => `psql -h ${address} -p ${port} -U USER DATABASE`,
  mariadb: ({ address, port }: Endpoint) => `mariadb -h ${address} -P ${port} -u USER -p DATABASE`,
};

/** How a client signs in to a replicated database. */
export function ConnectionHint({ cluster, application: { dataSets, endpoints } }: ApplicationProps) {
  const t = useTranslations("databases.connect");
  const database = cluster.databases.find(({ name }) => dataSets.some(({ resource }) => resource === name));
  const endpoint = endpoints.find(({ isReadOnly, port }) => !isReadOnly && port !== null);
  if (!database || !endpoint) return null;
  return (
    <div className="flex flex-wrap items-center gap-x-2 text-xs">
      <CopyValue text={commands[database.engine](endpoint)} />
      <p className="text-ink-soft">{t(database.engine)}</p>
    </div>
  );
}
