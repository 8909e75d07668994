import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it, vi } from "vitest";
import { temporaryFolder, writeFiles } from "@/agent/testing/files";
import { sshCommand } from "@/features/storage/snapshots/agent/remote-shell";
import { checkDestination, connect } from "@/features/storage/snapshots/agent/rsync";

vi.mock("@/features/storage/snapshots/agent/remote-shell", () => ({ sshCommand: vi.fn() }));

const servers = [{ host: "backup", port: 22, user: "root", hostKey: null }];
const destination = { id: "export", record: "a", servers, directory: "/", keep: 1 };

/** Replaces SSH with a script that the server runs. */
function serverRuns(script: string): void {
  const folder = temporaryFolder();
  writeFiles(folder, { ssh: `#!/bin/bash\nshift 3\nexport SSH_ORIGINAL_COMMAND="$*"\n${script}\n` }, 0o755);
  vi.mocked(sshCommand).mockResolvedValue(join(folder, "ssh"));
}

describe.runIf(existsSync("/usr/bin/rrsync"))("through rrsync", () => {
  it("a first copy keeps half a file when the link breaks, and the next completes it (L6)", async () => {
    const [source, server] = [temporaryFolder(), temporaryFolder()];
    const size = 1_000_000;
    await writeFile(join(source, "image"), randomBytes(size));
    // Each connection carries only three quarters of the file.
    serverRuns(`exec rrsync ${server} < <(exec stdbuf -o0 head -c ${size * 0.75})`);
    const { directory } = await connect(destination, {});
    const progress = vi.fn();

    await expect(directory.copy(source, "1", { bases: [], isFirst: true }, progress)).rejects.toThrow(
      /rsync failed/,
    );
    expect((await stat(join(server, "1/image"))).size).toBeGreaterThan(size / 2);
    await directory.copy(source, "2", { bases: ["1"], isFirst: true }, progress);
    expect(progress.mock.lastCall?.[0] / size).toBeCloseTo(1, 1);
    expect(await directory.compare(source, "2", progress)).toBeUndefined();
    expect(await directory.compare(source, "1", progress)).toBe("image");
  });

  it("the directory is found although the server's first error message is lost", async () => {
    const [server, tried] = [temporaryFolder(), join(temporaryFolder(), "tried")];
    serverRuns(`[ -e ${tried} ] || exec 2>${tried}\nexec rrsync ${server}`);
    const directory = join(server, "Web");
    await connect({ ...destination, directory }, { create: true });
    expect(existsSync(join(directory, ".understudy"))).toBe(true);
  });

  it("a site that is receiving a copy passes the check, and one without the directory does not", async () => {
    const folder = temporaryFolder();
    const check = (id: string) => checkDestination({ ...destination, id });
    serverRuns(`exec flock ${folder} rrsync ${folder}`);
    await check("site");
    await expect(check("export")).rejects.toThrow(/Another instance/);
    serverRuns(`exec rrsync ${folder}/missing`);
    await expect(check("site")).rejects.toThrow(/cannot be used/);
  });
});
