import type { TemplateId } from "@/features/application-templates/templates/all";
import type { Question } from "@/features/application-templates/testing/application-scene";
import type { Fields } from "@/features/application-templates/testing/fill-wizard";
import type { LabHost } from "@/lab/lab";
import type { LabOptions } from "@/lab/open-lab";

/** How a template is tried on hosts. */
export interface TriedApplication {
  template: TemplateId;
  /** Debian packages on the nodes. */
  packages?: string[];
  /** Debian packages on the client. It always has curl. */
  clients?: string[];
  /** Answers beside name and address. */
  settings?: Fields;
  lab?: LabOptions;
  /** The folder with the data: it is moved to the shared disk, which is mounted there. */
  data?: string;
  /** Mounts the disk here instead. */
  mountPoint?: string;
  /** Configures the service on a node, before the cluster has it. */
  prepare?(host: LabHost, address?: string): Promise<unknown>;
  /** A client stores an order once, which it must find after every failover. */
  writes?(address: string): string[];
  asks(address: string): Question[];
  /** What only the new owner can show after a crash. */
  inspect?(owner: LabHost, address: string): Promise<void>;
}
