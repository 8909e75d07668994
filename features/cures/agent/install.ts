import { readFamily } from "@/agent/distribution/family";
import { readPackageManager } from "@/agent/distribution/package-managers";
import { choicesFor, type PackageSet } from "@/agent/distribution/package-names";
import { withoutStartingServices } from "@/agent/distribution/service-starts";
import { runCommand } from "@/agent/run-command";
import { HOUR_MS, MINUTE_MS } from "@/common/time-units";
import type { Plan } from "@/features/cures/agent/plan";
import { planStart } from "@/features/cures/agent/unit-cures";
import type { CureOf } from "@/features/cures/protocol";
import { phrase, problemError } from "@/protocol/phrase";

export async function planInstall({ software }: CureOf<"install">): Promise<Plan> {
  const family = await readFamily();
  const choices = (
    {
      ssh: [["openssh-server"]],
      python: [["python3.12"], ["python39"]],
      tar: [["tar"]],
      nftables: [["nftables"]],
      fencing: choicesFor(family, "fence-agents"),
    } as const
  )[software];
  return {
    effects: [phrase("cures.installs", { packages: choices.map((set) => set.join(", ")).join(" / ") })],
    harms: software === "ssh" ? [phrase("cures.opens-ssh")] : [],
    async apply(context) {
      await installOneOf(choices);
      if (software !== "ssh") return;
      // Makes only the host keys that are missing.
      await runCommand("ssh-keygen", ["-A"], { timeoutMs: 5 * MINUTE_MS });
      await (await planStart({ unit: family === "el" || family === "suse" ? "sshd" : "ssh" })).apply(context);
    },
  };
}

async function installOneOf(choices: readonly PackageSet[]): Promise<void> {
  const manager = await readPackageManager();
  const installed = await manager.readVersions(choices.flat());
  if (choices.some((set) => set.every((name) => installed.has(name)))) return;
  const isRefreshed = await manager.refresh(HOUR_MS);
  const offered = await manager.readOffered(choices.flat(), HOUR_MS);
  const chosen = choices.find((set) => set.every((name) => offered.has(name) || installed.has(name)));
  const code = isRefreshed ? "packages.not-offered" : "application.sources-silent";
  if (!chosen) throw problemError({ code, params: { packages: choices.flat().join(", ") } });
  await withoutStartingServices(async () => {
    await manager.finishInterrupted?.();
    await manager.install(
      chosen.filter((name) => !installed.has(name)),
      { keepsOthers: true },
    );
  });
}
