import { runCommand } from "@/agent/run-command";
import { CHUNK_BYTES, ENTRIES_MAX, type SnapshotFolder } from "@/features/storage/snapshots/protocol-files";
import { problemError } from "@/protocol/phrase";

// A child process reads the files, because Pacemaker kills whatever holds a disk that it has to stop.

const NOT_MOUNTED = 3;
const NO_SUCH_FILE = 4;

/**
 * Enters the mount point, then the folders of the path on its first line of input. It follows no link. The snapshot is
 * read-only, so nothing can be replaced between a check and its use.
 */
const ENTER = String.raw`
  my ($mount, @more) = @ARGV;
  chdir $mount and (stat ".")[0] != (stat "..")[0] or exit ${NOT_MOUNTED};
  chomp(my $path = <STDIN>);
  my @names = map { s/%(..)/chr hex $1/ger } grep { length } split m{/}, $path;
  sub fail { print STDERR "$!\n"; exit 1 }
  sub enter { for (@_) { lstat $_ and -d _ and chdir $_ or exit ${NO_SUCH_FILE} } }
`;

const LIST = String.raw`${ENTER}
  enter @names;
  my $search = lc(<STDIN> // "");
  opendir my $folder, "." or fail();
  my @found = sort grep { !/\A\.\.?\z/ and index(lc $_, $search) >= 0 } readdir $folder;
  print scalar(@found), "\n";
  for (splice @found, 0, $more[0]) {
    my @facts = lstat $_ or fail();
    print join(" ", s/([^\w.-])/sprintf "%%%02X", ord $1/ger, -d _ ? "folder" : -f _ ? "file" : "other", @facts[7, 9]), "\n";
  }
`;

const READ = String.raw`${ENTER}
  my $name = pop @names;
  enter @names;
  defined $name and lstat $name and -f _ or exit ${NO_SUCH_FILE};
  my ($file, $bytes);
  open($file, "<:raw", $name) and seek($file, $more[0], 0) and defined read($file, $bytes, $more[1]) or fail();
  print((stat $file)[7], "\n", unpack("H*", $bytes));
`;

async function runInside(
  mountPoint: string,
  program: string,
  args: number[],
  input: string,
): Promise<string[]> {
  const { stdout, exitCode } = await runCommand(
    "perl",
    ["-e", program, "--", mountPoint, ...args.map(String)],
    {
      input,
      timeoutMs: 60_000,
      accept: [0, NOT_MOUNTED, NO_SUCH_FILE],
    },
  );
  if (exitCode === NOT_MOUNTED) throw problemError({ code: "snapshot.not-mounted" });
  if (exitCode === NO_SUCH_FILE) throw problemError({ code: "snapshot-file.unknown" });
  return stdout.split("\n");
}

export async function listFiles(mountPoint: string, path: string, search: string): Promise<SnapshotFolder> {
  const [count, ...lines] = await runInside(mountPoint, LIST, [ENTRIES_MAX], `${path}\n${search}`);
  const entries = lines.filter(Boolean).map((line) => {
    const [name, kind, size, seconds] = line.split(" ");
    return {
      path: `${path}/${name}`,
      kind: kind as SnapshotFolder["entries"][number]["kind"],
      size: Number(size),
      changedAt: Number(seconds) * 1000,
    };
  });
  return { entries, count: Number(count) };
}

export async function readChunk(
  mountPoint: string,
  path: string,
  offset: number,
): Promise<{ size: number; base64: string }> {
  const [size, hex = ""] = await runInside(mountPoint, READ, [offset, CHUNK_BYTES], `${path}\n`);
  return { size: Number(size), base64: Buffer.from(hex, "hex").toString("base64") };
}
