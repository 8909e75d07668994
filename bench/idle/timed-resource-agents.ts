import type { Used } from "@/bench/idle/processor-share";
import type { LabHost } from "@/lab/lab";

const AGENTS = "/usr/lib/ocf/resource.d/understudy";
const ORIGINALS = "/usr/lib/ocf/understudy-originals";
const TIMES = "/run/resource-agent-times";

/** The second line of `times` has the children's times, so the wrapper's own cost is left out. */
const wrapperOf = (name: string) => `#!/bin/bash
${ORIGINALS}/${name} "$@"
code=$?
LC_ALL=C times >>${TIMES}/${name}
exit $code
`;

/** Wraps our resource agents, because Pacemaker's control group does not tell them from foreign ones. */
export async function timeResourceAgents(host: LabHost): Promise<void> {
  await host.run(["mkdir", TIMES]);
  await host.run(["cp", "--archive", AGENTS, ORIGINALS]);
  for (const name of (await host.run(["ls", AGENTS])).trim().split("\n")) {
    const wrapper = `${AGENTS}/.${name}`;
    await host.writeFile(wrapper, wrapperOf(name));
    await host.run(["chmod", "755", wrapper]);
    await host.run(["mv", wrapper, `${AGENTS}/${name}`]);
  }
}

/** Of all ended actions, with the programs that they ran. */
export async function usedByResourceAgents(host: LabHost): Promise<Used> {
  const { stdout } = await host.exec(["grep", "--recursive", "--line-number", "", TIMES]);
  const used = new Map<string, number>();
  for (const [, agent, times = ""] of stdout.matchAll(/([^/]+):\d*[02468]:(.*)/g)) {
    const name = `ocf:understudy:${agent}`;
    for (const [, minutes, seconds] of times.matchAll(/(\d+)m([\d.]+)s/g))
      used.set(name, (used.get(name) ?? 0) + (Number(minutes) * 60 + Number(seconds)) * 1e6);
  }
  return used;
}
