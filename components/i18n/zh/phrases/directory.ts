import type { directory as english } from "@/protocol/phrases/directory";

export const directory: Record<keyof typeof english, string> = {
  "directory.unavailable":
    "目前无法访问目录服务，密码未经验证。本地帐户仍可登录。所有者可在“查看 ▸ 设置 ▸ 用户”中查看原因。",
  "directory.host-not-allowed": "`UNDERSTUDY_DIRECTORY_HOSTS` 不允许 {host}。",
  "directory.no-such-host": "控制台无法解析 {server} 的名称。请检查名称和控制台的 DNS 服务器。",
  "directory.unreachable": "{server} 没有响应。请检查端口和防火墙。",
  "directory.no-tls":
    "{server} 有响应，但未建立 TLS 连接。LDAPS 通常使用端口 636，StartTLS 使用端口 389，两者都要求服务器装有证书。",
  "directory.certificate-untrusted":
    "{server} 的证书不是由受信任的机构颁发的。请填写其根 CA 和中间 CA 的证书。",
  "directory.certificate-other-name": "{server} 的证书与该名称不符。请填写证书中包含的服务器名称。",
  "directory.certificate-expired": "{server} 的证书已过期或尚未生效。请续订证书，并检查控制台的时钟。",
  "directory.bad-authority": "CA 证书不是 PEM 格式。在 Windows 中请导出为“Base64 编码 X.509”。",
  "directory.password-needed":
    "请输入查询帐户的密码。已保存的密码只适用于保存时的服务器、加密方式、CA 证书和帐户。",
  "directory.search-account-wrong": "{server} 拒绝了查询帐户的名称或密码。",
  "directory.search-account-expired": "{server} 报告查询帐户的密码已过期。",
  "directory.search-account-blocked": "{server} 报告查询帐户已禁用、已锁定或登录受限。",
  "directory.base-not-found": "{server} 上没有此基准 DN，或查询帐户无权读取。",
  "directory.request-refused": "{server} 拒绝了请求。",
  "directory.no-id": "查询帐户无法读取 {dn} 的 {attribute}。请检查目录类型和该帐户的权限。",
  "directory.group-not-found": "{base} 下没有组 {name}。在 AD 域中，它必须是安全组。",
  "directory.person-not-found": "基准 DN 下没有登录名为 {name} 的用户。请检查用户名和域名。",
  "directory.ambiguous": "此名称同时匹配 {first} 和 {second}。组请填写完整 DN；用户的登录名必须唯一。",
  "directory.password-expired": "您的密码已过期。请先在目录中更改密码，再重新登录。",
  "directory.account-blocked": "该帐户在目录中已禁用、已锁定或登录受限。",
  "directory.refused-no-group": "该帐户所属的组在此控制台中都没有角色。",
  "directory.refused-removed": "该帐户已从目录中删除，或已不在基准 DN 下。",
  "directory.refused-disabled": "该帐户在目录中已禁用或已过期。",
  "directory.refused-unreadable": "查询帐户无权读取 `userAccountControl`，无法确定该帐户是否已禁用。",
  "directory.refused-too-many-groups": "该帐户所属的组超过 1000 个。",
  "directory.refused-off": "目录服务已从控制台移除。",
  "directory.managed-there": "该用户的密码和角色来自目录服务。未做任何更改。请在目录中更改。",
  "person.last-local-owner":
    "这是最后一个本地所有者，目录服务故障时要靠它登录。未做任何更改。请先邀请另一个所有者。",
  "field.directory.server-invalid": "须为主机名或地址，可带 `:port`，不带 `ldap://`",
};
