import { runCommand } from "@/agent/run-command";
import type { NewestFiles } from "@/protocol/newest-files";

const FILES_SHOWN = 5;
const SEARCH_S = 15;
/** The exit code of `timeout`, and of a search that has missed files for another reason. */
const PARTIAL = 124;
/** Prints the newest files. The whole list would not fit into the agent's memory. */
const NEWEST_FILES = `
use File::Find;
use warnings 'File::Find';
my ($root, $count, $skipped) = @ARGV;
my (@newest, $missed);
$SIG{TERM} = sub { exit ${PARTIAL} };
$SIG{__WARN__} = sub { $missed = 1 };
END { print "$_->[0] $_->[1]\\0" for @newest }
my $device = (stat $root)[0];
find({ no_chdir => 1, wanted => sub {
  my ($on, $at) = (lstat)[0, 9];
  $missed = 1 unless defined $on || $!{ENOENT};
  return $File::Find::prune = 1 if $on != $device || $_ eq $skipped;
  return unless -f _;
  @newest = sort { $b->[0] <=> $a->[0] } @newest, [$at, substr($_, length($root) + 1)];
  pop @newest if @newest > $count;
} }, $root);
# The disk may have been unmounted meanwhile.
exit ${PARTIAL} if $missed || (stat $root)[0] != $device;`;

/** Stays on the folder's file system. `skipped`: a path that is not searched. */
export async function newestFilesIn(folder: string, skipped = ""): Promise<NewestFiles> {
  const { stdout, exitCode } = await runCommand(
    "timeout",
    [`${SEARCH_S}`, "perl", "-e", NEWEST_FILES, folder, `${FILES_SHOWN}`, skipped],
    { timeoutMs: 2 * SEARCH_S * 1000, accept: [0, PARTIAL] },
  );
  const lastChanged = stdout
    .split("\0")
    .slice(0, -1)
    .map((line) => ({ at: Number.parseInt(line, 10) * 1000, path: line.slice(line.indexOf(" ") + 1) }));
  return { lastChanged, isPartial: exitCode === PARTIAL };
}
