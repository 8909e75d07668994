import { type Moto, REGION } from "@/features/cloud/testing/moto";
import { KEY, type StandIn } from "@/features/cloud/testing/stand-in";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";

const AGENTS = ["/usr/sbin/fence_aws", "/usr/lib/ocf/resource.d/heartbeat/aws-vpc-move-ip"];

/** Debian's agents have the real addresses in their source. This host's copies get those of the stand-ins. */
export async function redirectDebianAgents(host: LabHost, ec2: StandIn, moto: Moto): Promise<void> {
  await host.resizeDisk(2 ** 30);
  await installOffered(host, ["awscli", "curl"]);
  const environment = Object.entries({
    AWS_ENDPOINT_URL: moto.url,
    AWS_EC2_METADATA_DISABLED: "true",
    AWS_DEFAULT_REGION: REGION,
    AWS_ACCESS_KEY_ID: KEY.client_id,
    AWS_SECRET_ACCESS_KEY: "unchecked",
  }).map((pair) => pair.join("="));
  for (const path of AGENTS) {
    const source = (await host.run(["cat", path])).replaceAll("http://169.254.169.254", ec2.url);
    if (source.includes("169.254.")) throw new Error(`${path} still names the metadata address`);
    const copy = `/opt/redirected${path}`;
    await host.writeFile(copy, source, 0o755);
    await host.writeFile(path, `#!/bin/sh\nexec env ${environment.join(" ")} ${copy} "$@"\n`, 0o755);
  }
}

export const primitive = (id: string, agent: string, values: Record<string, string | undefined>) =>
  `<primitive id="${id}" ${agent}><instance_attributes id="${id}-values">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join(
      "",
    )}</instance_attributes><operations><op id="${id}-start" name="start" interval="0" timeout="180s"/></operations></primitive>`;

/** A pair as AWS's guides build it. */
export const debianResources = ({ account, settings }: StandIn, ip: string): string => `<resources>
${primitive("aws-fence", 'class="stonith" type="fence_aws"', {
  region: REGION,
  pcmk_host_map: `alpha:${account.get("alpha").id};bravo:${account.get("bravo").id}`,
})}
${primitive("aws-address", 'class="ocf" provider="heartbeat" type="aws-vpc-move-ip"', {
  ip,
  routing_table: settings.route_table,
  interface: "eth0",
  auth_type: "role",
  region: REGION,
  lookup_type: "NetworkInterfaceId",
})}
</resources>`;
