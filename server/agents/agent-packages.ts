import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { ifMissing } from "@/common/if-missing";
import { type AgentPackage, agentBuildSchema, type PackageFormat } from "@/protocol/agent-package";
import { problemError } from "@/protocol/phrase";
import type { LiveState } from "@/server/live/live-state";

const LOOKED_AT_MS = 5000;

/** The agent that this console hands out, as agent/build.ts leaves it in a folder. Read anew each time: a build replaces it. */
export class AgentPackages {
  constructor(private readonly folder: string) {}

  /** @throws ProblemError `agent.not-built` | `agent.format-not-built` */
  async describe(format = "deb"): Promise<AgentPackage> {
    const text = await readFile(join(this.folder, "understudy-agent.json"), "utf8").catch(() => {
      throw notBuilt();
    });
    const { rpm, ...deb } = agentBuildSchema.parse(JSON.parse(text));
    if (format === "deb") return deb;
    if (format === "rpm" && rpm) return { ...deb, ...rpm };
    throw problemError({ code: "agent.format-not-built", params: { format } });
  }

  /** @throws ProblemError `agent.not-built` | `agent.format-not-built` */
  content(format: PackageFormat): Promise<Buffer> {
    return readFile(join(this.folder, `understudy-agent.${format}`)).catch(async () => {
      await this.describe(format); // throws the more exact problem
      throw notBuilt();
    });
  }

  /** Node for servers without a recent one. `architecture`: of `uname -m`. @throws ProblemError `agent.node-not-built` */
  async nodeFile(architecture: string, format: PackageFormat): Promise<string> {
    const folder = join(this.folder, "node");
    const built = await readdir(folder).catch(ifMissing([]));
    const file = built.find((name) => name === `${architecture}.${format}`);
    if (!file) throw problemError({ code: "agent.node-not-built", params: { architecture } });
    return join(folder, file);
  }

  /** Keeps `agent` of the live state. Answers how to end. */
  publish(live: LiveState): () => void {
    const look = async () => {
      const { version, digest } = (await this.describe().catch(() => null)) ?? {};
      const agent = version && digest ? { version, digest } : null;
      if (agent?.digest !== live.current.agent?.digest) live.update((state) => ({ ...state, agent }));
    };
    void look();
    const timer = setInterval(() => void look(), LOOKED_AT_MS);
    return () => clearInterval(timer);
  }
}

const notBuilt = () => problemError({ code: "agent.not-built" });
