import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { paths } from "@/agent/paths";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import type { JobType } from "@/protocol/agent-task";
import type { JobProgress, JobState } from "@/protocol/job";

export interface JobRequest {
  type: JobType;
  input: unknown;
}

interface Contents {
  /** May contain secrets, so it is deleted when the job ends. */
  request: JobRequest;
  starts: { bootId: string; count: number };
  progress: JobProgress | null;
  cancel: true;
  end: JobState;
}

/** The files through which the agent and a job's process talk. They outlast both. */
export class JobFiles {
  readonly #folder: string;

  constructor(readonly id: string) {
    this.#folder = join(paths.jobs, id);
  }

  static async all(): Promise<JobFiles[]> {
    return (await readdir(paths.jobs).catch(ifMissing([]))).map((id) => new JobFiles(id));
  }

  has(name: keyof Contents): boolean {
    return existsSync(this.#path(name));
  }

  read<Name extends keyof Contents>(name: Name): Promise<Contents[Name] | null> {
    return readFile(this.#path(name), "utf8").then(JSON.parse, ifMissing(null));
  }

  async write<Name extends keyof Contents>(name: Name, content: Contents[Name]): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 });
    await writeAtomically(this.#path(name), JSON.stringify(content), 0o600);
  }

  async end(state: JobState): Promise<void> {
    await this.write("end", state);
    await rm(this.#path("request"), { force: true });
  }

  /** Since the last write. */
  async ageMs(): Promise<number> {
    return Date.now() - (await stat(this.#folder)).mtimeMs;
  }

  remove(): Promise<void> {
    return rm(this.#folder, { recursive: true, force: true });
  }

  #path(name: keyof Contents): string {
    return join(this.#folder, `${name}.json`);
  }
}
