import { retry } from "@/common/poll";
import type { LabHost } from "@/lab/host";
import { installOffered } from "@/lab/install-offered";
import { ledgerAt, SLOW } from "@/lab/plain-server/ledger";

export const SHOP_PASSWORD = "shop-secret-7Hq2";

export const shopPackages = ["nginx", "php-fpm", "php-cli", "php-mysql", "mariadb-server", "cron"];

/** An entry is a row in MariaDB and an uploaded file. It is listed only if both exist. */
export const shopLedger = ledgerAt(80, "/index.php");

const site = (version: string) => `server {
    listen 80 default_server;
    root /var/www/shop/public;
    index index.php;
    location ~ \\.php$ {
        include snippets/fastcgi-php.conf;
        fastcgi_pass unix:/run/php/php${version}-fpm.sock;
    }
}
`;

const files = {
  "/var/www/shop/config.php": `<?php
$database = new PDO('mysql:host=localhost;dbname=shop', 'shop', '${SHOP_PASSWORD}');
$uploads = __DIR__ . '/uploads';
`,
  "/var/www/shop/public/index.php": `<?php
require __DIR__ . '/../config.php';
if ($_SERVER['REQUEST_METHOD'] === 'POST') {
    $n = (int) $_GET['n'];
    $file = fopen("$uploads/$n.txt", 'w');
    if (!fwrite($file, "$n") || !fsync($file)) throw new Exception('not written');
    $database->exec("REPLACE INTO orders VALUES ($n)");
    exit("stored\\n");
}
foreach ($database->query('SELECT n FROM orders') as [$n])
    if (@file_get_contents("$uploads/$n.txt") === "$n") echo "$n\\n";
`,
  "/var/www/shop/report.php": `<?php
syslog(LOG_INFO, 'shop report');
require __DIR__ . '/config.php';
file_put_contents("$uploads/reports.txt", gethostname() . "\\n", FILE_APPEND);
`,
  "/etc/cron.d/shop": `* * * * * www-data php /var/www/shop/report.php --key=${SHOP_PASSWORD}\n`,
};

const schema = `CREATE DATABASE shop;
CREATE TABLE shop.orders (n INT PRIMARY KEY);
GRANT ALL ON shop.* TO shop@localhost IDENTIFIED BY '${SHOP_PASSWORD}';`;

/** nginx, PHP-FPM and MariaDB, with uploads. Every minute, a cron job adds its host's name to uploads/reports.txt. */
export async function setUpShop(host: LabHost): Promise<void> {
  await installOffered(host, shopPackages);
  const version = (await host.run(["ls", "/etc/php"])).trim();
  await host.run(["install", "--directory", "--owner=www-data", "--group=www-data", "/var/www/shop/uploads"]);
  for (const [path, text] of Object.entries(files)) await host.writeFile(path, text);
  await host.writeFile("/etc/nginx/sites-available/shop", site(version));
  await host.run(["rm", "/etc/nginx/sites-enabled/default"]);
  await host.run(["ln", "--symbolic", "/etc/nginx/sites-available/shop", "/etc/nginx/sites-enabled/shop"]);
  const web = ["nginx", `php${version}-fpm`];
  await host.run(["systemctl", "enable", "--now", "mariadb", "cron", ...web], SLOW);
  await host.run(["systemctl", "restart", ...web], SLOW);
  await host.run(["mariadb"], { ...SLOW, input: schema });
  await retry(() => shopLedger.list(host.addresses.public), { withinMs: SLOW.timeoutMs, everyMs: 200 });
}
