import { setUpPlainPair } from "@/lab/plain-server/plain-pair";
import { setUpShop } from "@/lab/plain-server/shop";
import type { Stand } from "@/lab/stand/stand";
import { groupAddress } from "@/lab/stand/web-cluster";

/** `npm run demo -- --protect`: alpha runs a shop by itself, and bravo is blank. Returns what to try. */
export async function makeShopDemo(stand: Pick<Stand, "lab" | "client">): Promise<string> {
  await setUpPlainPair(stand, [setUpShop]);
  const own = stand.lab.host("alpha").addresses.public;
  const address = groupAddress(stand.lab);
  return `\
  1. alpha runs a shop with nginx, PHP and MariaDB. Store an order: curl -X POST 'http://${own}/index.php?n=1'
  2. Open the server alpha, then What runs here. Click Protect This Service beside nginx; answer bravo and ${address}.
  3. npm run lab -- --name demo crash alpha   (a power failure; bravo then lists the order at http://${address}/)`;
}
