import { Command, InvalidArgumentError, Option } from "commander";
import type { DatabaseBenchOptions } from "@/bench/databases/bench-databases";
import type { FailoverBenchOptions } from "@/bench/failover/bench-failover";
import { type SceneName, scenes } from "@/bench/failover/scenes";
import type { NoisyBenchOptions } from "@/bench/scale/bench-noisy-agent";
import type { ScaleBenchOptions } from "@/bench/scale/bench-scale";

/** `npm run bench -- NAME`: each loads only what it measures with. */
const count = (text: string) => {
  if (!/^[1-9]\d{0,3}$/.test(text)) throw new InvalidArgumentError("a number from 1 on is meant");
  return Number(text);
};
const words = (text: string) => text.split(",").map((word) => word.trim());
const sceneNames = (text: string) =>
  words(text).map((name) => {
    if (name in scenes) return name as SceneName;
    throw new InvalidArgumentError(`the scenes are ${Object.keys(scenes).join(", ")}`);
  });

const program = new Command("bench").description("how long things take, against a baseline of the same run");
program
  .command("cluster", { isDefault: true })
  .description("crashes on real hosts: outage, and until the screen knows")
  .action(async () => (await import("@/bench/bench-cluster")).benchCluster());
program
  .command("failover")
  .description("for how long clients are not served, by kind of failure")
  .option("--rounds <number>", "of each kind with each contestant", count, 10)
  .option("--minutes <number>", "begin no further round after so long", count, 60)
  .option(
    "--scenes <names>",
    `of ${Object.keys(scenes).join(", ")}`,
    sceneNames,
    sceneNames("crash,hang,service,move,client,heartbeat"),
  )
  .option("--only <words>", "contestants whose name contains one of these, with commas between", words, [])
  .action(async (options: FailoverBenchOptions) =>
    (await import("@/bench/failover/bench-failover")).benchFailover(options),
  );
program
  .command("screen")
  .description("from what happens on a node until a browser shows it")
  .option("--rounds <number>", "of each happening", count, 10)
  .action(async (options: { rounds: number }) =>
    (await import("@/bench/screen/bench-screen")).benchScreen(options),
  );
program
  .command("load")
  .description("whether a cluster stays as it is while its hosts have no processor to spare")
  .option("--minutes <number>", "how long", count, 60)
  .action(async (options: { minutes: number }) =>
    (await import("@/bench/load/bench-load")).benchLoad(options),
  );
program
  .command("idle")
  .description("what an idle node's agent costs, and how soon a change is known")
  .option("--seconds <number>", "how long", count, 60)
  .action(async (options: { seconds: number }) =>
    (await import("@/bench/idle/bench-idle")).benchIdle(options),
  );
program
  .command("idle-node")
  .description("what all our programs cost on an idle node with a database, a folder and a farm")
  .option("--rounds <number>", "one after the other", count, 10)
  .option("--seconds <number>", "of each round", count, 30)
  .action(async (options: { rounds: number; seconds: number }) =>
    (await import("@/bench/idle/bench-idle-node")).benchIdleNode(options),
  );
program
  .command("demo")
  .description("npm run demo in a new clone with empty caches, and its later starts")
  .option("--rounds <number>", "new clones", count, 10)
  .option("--later <number>", "later starts in each clone", count, 1)
  .action(async (options: { rounds: number; later: number }) =>
    (await import("@/bench/demo/bench-demo")).benchDemo(options),
  );
program
  .command("disks")
  .description("writes to a replicated disk against the same disk alone, and a full resync")
  .option("--rounds <number>", "of each mode", count, 10)
  .action(async (options: { rounds: number }) =>
    (await import("@/bench/disks/bench-disks")).benchDisks(options),
  );
program
  .command("disk-failover")
  .description("crashes under PostgreSQL on a replicated disk, against the same made by hand")
  .option("--rounds <number>", "of each contestant", count, 10)
  .action(async (options: { rounds: number }) =>
    (await import("@/bench/disks/bench-disk-failover")).benchDiskFailover(options),
  );
program
  .command("databases")
  .description("pause of writes to PostgreSQL after a crash and in a switch-over, against Patroni and PAF")
  .option("--rounds <number>", "of each kind with each contestant", count, 10)
  .option("--only <names>", "of ours, Patroni, PAF", words, ["ours", "Patroni", "PAF"])
  .addOption(new Option("--scene <name>", "only this kind").choices(["switch-over", "crash"]))
  .action(async (options: DatabaseBenchOptions) =>
    (await import("@/bench/databases/bench-databases")).benchDatabases(options),
  );
program
  .command("farm")
  .description("web farms against keepalived with HAProxy: requests per second, lost and late requests")
  .option("--rounds <number>", "of each failure", count, 1)
  .action(async (options: { rounds: number }) =>
    (await import("@/bench/farm/bench-farm")).benchFarm(options),
  );
program
  .command("folders")
  .description("a synchronised folder against lsyncd: until a changed file is on the standby, and idle cost")
  .option("--rounds <number>", "changes with each contestant", count, 40)
  .option("--directories <number>", "of 100 files each", count, 1000)
  .option("--seconds <number>", "of each of the ten idle rounds", count, 60)
  .action(async (options: { rounds: number; directories: number; seconds: number }) =>
    (await import("@/bench/folders/bench-folders")).benchFolders(options),
  );
program
  .command("install")
  .description("size, start time and memory of the installed console; the first start of a checkout")
  .action(async () => (await import("@/bench/bench-install")).benchInstall());
program
  .command("ui")
  .description("the built screens over 10,000 generated resources")
  .action(async () => (await import("@/bench/ui/bench-ui")).benchUi());
program
  .command("scale")
  .description("one console against simulated agents and browsers, then its restart")
  .option("--clusters <number>", "of four nodes each", count, 500)
  .option("--browsers <number>", "live connections", count, 200)
  .option("--events <number>", "per second", count, 1000)
  .option("--failovers <number>", "per minute", count, 60)
  .option("--seconds <number>", "how long", count, 600)
  .option("--data <folder>", "keep the console's data here for the next run")
  .action(async (options: ScaleBenchOptions) =>
    (await import("@/bench/scale/bench-scale")).benchScale(options),
  );
program
  .command("noisy-agent")
  .description("what one agent that sends all that it can costs the other clusters")
  .option("--clusters <number>", "beside the noisy one", count, 50)
  .option("--seconds <number>", "of each of the three phases", count, 30)
  .action(async (options: NoisyBenchOptions) =>
    (await import("@/bench/scale/bench-noisy-agent")).benchNoisyAgent(options),
  );
program
  .command("history")
  .description("dashboard, lists and availability with ten years of generated history against one year")
  .option("--rounds <number>", "of each request", count, 30)
  .option("--years <number>", "of the larger history", count, 10)
  .action(async (options: { rounds: number; years: number }) =>
    (await import("@/bench/history/bench-history")).benchHistory(options),
  );
program
  .command("scale-record")
  .description("records the reports that the scale bench replays, on four real hosts")
  .action(async () => (await import("@/bench/scale/record")).recordCluster());
await program.parseAsync();
