import type { Lab, LabHost } from "@/lab/lab";
import { setUpShop, shopLedger } from "@/lab/plain-server/shop";
import { addConsoleMachine } from "@/lab/stand/console-machine";
import { joinServers } from "@/lab/stand/join-servers";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";

export const SHOP = "Store";
export const shopAddress = (lab: Lab): string => groupAddress(lab, 12);

/** Protects a shop with the defaults: a replicated disk, a witness and watchdog fencing. */
export async function protectShop(
  { lab, client }: Pick<Stand, "lab" | "client">,
  [owner, standby]: readonly [LabHost, LabHost],
): Promise<void> {
  await setUpShop(owner);
  const ids = await joinServers(client, [owner, standby, await addConsoleMachine(lab)]);
  const address = shopAddress(lab);
  await client.operate(
    {
      type: "service.protect-on-new-pair",
      serverId: ids.get(owner.name) ?? "",
      standbyServerId: ids.get(standby.name) ?? "",
      name: SHOP,
      services: ["nginx.service", "php8.2-fpm.service", "mariadb.service"],
      folders: ["/var/lib/mysql", "/var/www/shop/uploads"],
      address,
      lastCopySeconds: 120,
    },
    { seconds: 1200 },
  );
  await until("the shop takes a write", 240, () => shopLedger.write(address, 1));
}
