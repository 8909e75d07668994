/** How tests reach the database `shop`: as the administrator on its host, or as a client. `seed` creates it. */
export const sqlDialects = {
  postgresql: {
    local: ["runuser", "-u", "postgres", "--", "psql", "-XAtq", "-vON_ERROR_STOP=1"],
    remote: (address: string) => [
      "psql",
      "-XAtq",
      "-F\t",
      "-vON_ERROR_STOP=1",
      `postgresql://shop:shop@${address}/shop`,
    ],
    seed: "create user shop password 'shop'; create database shop owner shop;\n\\c shop\nset role shop;",
    now: "extract(epoch from now())",
  },
  mariadb: {
    local: ["mariadb", "-BN"],
    remote: (address: string) => [
      "mariadb",
      "-BNn",
      "--skip-reconnect",
      "-h",
      address,
      "-ushop",
      "-pshop",
      "shop",
    ],
    seed: "create database shop; grant all on shop.* to shop identified by 'shop'; use shop;",
    now: "unix_timestamp(now(3))",
  },
};
