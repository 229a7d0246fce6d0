import type { InstalledAt } from '@/lib/cluster/records/node';
import { fullMounts } from '@/lib/core/commands/disk-space';
import { quote } from '@/lib/core/commands/quote';
import { STARTING } from '@/lib/core/diagnosis/start-phase';
import { errorPattern } from '@/lib/core/errors/system-errors';
import { logOf, outputsOf, pathsOf } from '../paths';
import { DATED, type LogMark, logAfter, logEnd, logSince } from './log-range';
import { startClock, startMarkers } from './start-marker';

const LINES = 60;
/** How far back Deck looks for a process of which it knows nothing. */
const UNKNOWN_BYTES = 64_000_000;

interface Node extends InstalledAt {
  role: string;
  alias: string;
}

/** Where a start's output begins: the ends of the files before it, or else the process's start time in ticks since boot. */
export interface StartEvidence {
  marks?: Map<string, LogMark> | undefined;
  startedAt?: string | undefined;
}

/** Returns the files that hold a node's start output, its log first. */
export function outputFiles(node: Node): string[] {
  return [logOf(node), ...outputsOf(node)];
}

/** Words of the usual causes. These lines have their own allowance, so that clients' errors cannot displace them. */
const GRAVE = `${errorPattern('full')}|[Ll]icen[cs]e|Failed to (bind|load|start|decrypt|deserialize)|failed to init|nmarshall|Raft|redo log|librar|bad_alloc|open files|terminate called|Received signal`;

/**
 * Returns a filter that prints the last lines, preceded by the latest example of each kind of problem that they have
 * pushed out. A node has survived the problems before its start marker. `select` holds awk rules that come first.
 */
export function digest(role: string, select = ''): string {
  const program = `function forget() {split("", kept); split("", at); split("", ring)}
function keep(kind) {delete kept[at[kind]]; at[kind] = n; kept[n] = line}
${select}
{line = substr($0, 1, 2000); last[++n % ${LINES}] = line}
/${startMarkers(role)}/ {forget(); keep("started"); next}
/${STARTING.source}/ {keep(("starting" in at) ? "latest" : "starting"); next}
/<(INFO|DEBUG)>/ && !/Received signal|Connection timed out/ {next}
{
  kind = substr(line, index(line, "<") + 1, 100); gsub(/[0-9a-f]*[0-9][0-9a-f]*/, "", kind)
  if (!(kind in at)) {
    grave = line ~ /${GRAVE}/; slot = grave " " kinds[grave]++ % ${LINES}
    if (slot in ring) {delete kept[at[ring[slot]]]; delete at[ring[slot]]}
    ring[slot] = kind
  }
  keep(kind)
}
END {for (i = 1; i <= n; i++) if (i > n - ${LINES}) print last[i % ${LINES}]; else if (i in kept) print kept[i]}`;
  return `LC_ALL=C awk -v s="\${s-}" -v on="\${on-}" ${quote(program)}`;
}

/** A line without a timestamp goes with the previous line. */
const SINCE_START = `${DATED} {on = substr($0, 1, 19) >= s}\n!(on + 0) {next}`;

/** With no trace of the process, only the previous process's shutdown line separates their output. */
const SINCE_LAST_END =
  'ended && !NF {next}\nended {n = ended = 0; forget()}\n/MainServer shutdown/ {ended = 1}';

/** Returns a command that prints a bounded digest of all that a node has written since its current start. Output of earlier processes is excluded. */
export function startOutputCommand(node: Node, { marks, startedAt }: StartEvidence): string {
  const parts = outputFiles(node).map((file, at) => {
    const mark = marks?.get(file);
    if (mark) return `${logAfter(file, mark)} | digest`;
    if (startedAt === undefined) return `${logEnd(file, UNKNOWN_BYTES)} | digest`;
    // Undated lines at the top of a console file count only if the process has written to that file.
    const on = at === 0 ? '0' : `$(($(stat -c %Y ${quote(file)} 2>/dev/null || echo 0) >= t - 2))`;
    return `on=${on}; ${logSince(file)} | digest`;
  });
  const select = marks ? '' : startedAt === undefined ? SINCE_LAST_END : SINCE_START;
  const clock = startedAt === undefined ? [] : [startClock(startedAt)];
  return [`digest() { ${digest(node.role, select)}; }`, ...clock, ...parts].join('\n');
}

/** Returns a command that lists the mount points of a node's log and home that are out of space or inodes. */
export function fullDisksCommand(node: Node): string {
  const { log, data } = pathsOf(node);
  return fullMounts(`${quote(log)} ${quote(data)}`);
}
