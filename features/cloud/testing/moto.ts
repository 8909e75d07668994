import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { until } from "@/lab/stand/until";

export const REGION = "eu-central-1";

export interface Moto {
  url: string;
  ask(values: Record<string, string>, service?: string): Promise<[status: number, xml: string]>;
  /** Answers the text of the first element with this name. */
  create(element: string, values: Record<string, string>): Promise<string>;
}

export const textOf = (xml: string, element: string): string =>
  new RegExp(`<${element}>(.*?)<`).exec(xml)?.[1] ?? "";

export const motoPackages = ["python3-moto", "python3-flask", "python3-flask-cors"];

/** Runs Debian 13's python3-moto, an independent implementation of the EC2 API, on a lab host. */
export async function startMoto(host: LabHost): Promise<Moto> {
  await installOffered(host, motoPackages);
  const address = host.addresses.public;
  const settings = ["AWS_EC2_METADATA_DISABLED=true", "MOTO_EC2_LOAD_DEFAULT_AMIS=false"].map(
    (each) => `--setenv=${each}`,
  );
  await host.run(["systemd-run", "--unit=moto", ...settings, "moto_server", "-H", address, "-p", "5000"]);
  const url = `http://${address}:5000`;
  const ask: Moto["ask"] = async (values, service = "ec2") => {
    // moto finds service and region in this header.
    const authorization = `AWS4-HMAC-SHA256 Credential=lab/20260101/${REGION}/${service}/aws4_request, SignedHeaders=host, Signature=0`;
    const answer = await fetch(url, {
      method: "POST",
      headers: { authorization },
      body: new URLSearchParams({ Version: "2016-11-15", ...values }),
    });
    return [answer.status, await answer.text()];
  };
  const create: Moto["create"] = async (element, values) => {
    const [status, xml] = await ask(values);
    if (status !== 200) throw new Error(`${values.Action}: ${xml}`);
    return textOf(xml, element);
  };
  await until("moto answers", 120, () => create("vpcId", { Action: "DescribeVpcs" }));
  return { url, ask, create };
}
