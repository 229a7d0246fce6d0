import type { InstalledAt } from '@/lib/cluster/records/node';
import { quote } from '@/lib/core/commands/quote';
import { logOf, outputsOf, pathsOf } from '../paths';
import { startClock } from './start-marker';

const LINES = 60;
/** Below this much free space a disk counts as full for logging, regardless of the space reserved for root. */
const FULL_KB = 64;

interface Node extends InstalledAt {
  role: string;
  alias: string;
}

/** Where a start's output begins: the file sizes before it, or else the process's start time in ticks since boot. */
export interface StartEvidence {
  offsets?: Map<string, number> | undefined;
  startedAt?: string | undefined;
}

/** Returns the files that hold a node's start output, its log first. */
export function outputFiles(node: Node): string[] {
  return [logOf(node), ...outputsOf(node)];
}

/** Reads from the file's size before the start; a shorter file was rewritten. */
function fromOffset(file: string, offset: number): string {
  const path = quote(file);
  return `o=${offset}; [ "$(stat -c %s ${path} 2>/dev/null || echo 0)" -ge "$o" ] || o=0; tail -c +$((o + 1)) ${path} 2>/dev/null`;
}

const DATED = '/^[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9] /';

/**
 * Selects the lines written since the process started. A line without a timestamp goes with the previous line. At
 * the top of a file, such lines count only if the process has written to that file.
 */
function fromTime(file: string, isLog: boolean): string {
  const path = quote(file);
  const head = isLog
    ? '0'
    : `$([ "$(stat -c %Y ${path} 2>/dev/null || echo 0)" -ge $((t - 2)) ] && echo 1 || echo 0)`;
  return `tail -c 4000000 ${path} 2>/dev/null | awk -v s="$s" -v on="${head}" '${DATED} {on = substr($0, 1, 19) >= s} on + 0'`;
}

/** With no trace of the process, only the previous process's shutdown line separates their output. */
function fromLastEnd(file: string): string {
  return `tail -c 4000000 ${quote(file)} 2>/dev/null | awk 'ended {n = 0; ended = 0} {line[n++] = $0} /MainServer shutdown/ {ended = 1} END {for (i = 0; i < n; i++) print line[i]}'`;
}

/** Returns a command that prints the last lines that a node has written since its current start. Output of earlier processes is excluded. */
export function startOutputCommand(node: Node, { offsets, startedAt }: StartEvidence): string {
  const parts = outputFiles(node).map((file, at) => {
    if (offsets) return fromOffset(file, offsets.get(file) ?? 0);
    return startedAt === undefined ? fromLastEnd(file) : fromTime(file, at === 0);
  });
  const clock = !offsets && startedAt !== undefined ? [startClock(startedAt)] : [];
  return [...clock, ...parts.map((part) => `${part} | tail -n ${LINES}`)].join('\n');
}

/** Returns a command that lists the mount points of a node's log and home that are out of space or inodes. */
export function fullDisksCommand(node: Node): string {
  const { log, data } = pathsOf(node);
  const paths = `${quote(log)} ${quote(data)}`;
  const mount = '{$1 = $2 = $3 = $4 = $5 = ""; sub(/^ +/, ""); print "FULL " $0}';
  return [
    `{ df -Pk ${paths} 2>/dev/null | awk 'NR > 1 && $4 + 0 < ${FULL_KB} ${mount}'`,
    `df -Pi ${paths} 2>/dev/null | awk 'NR > 1 && $2 + 0 > 0 && $4 + 0 == 0 ${mount}'; } | sort -u`,
  ].join('\n');
}

/** Reads the output of `fullDisksCommand`. */
export function parseFullDisks(output: string): string[] {
  return output.split('\n').flatMap((line) => (line.startsWith('FULL ') ? [line.slice(5).trim()] : []));
}
