import { TICKS } from '@/lib/core/commands/processes';
import { quote } from '@/lib/core/commands/quote';
import { START_COMPLETE } from '@/lib/core/diagnosis/start-phase';

/** The last log line before a controller starts serving: with Raft, without Raft, and in older builds. */
const CONTROLLER = [
  'Controller initialization completed',
  'DFSRaftReplayWorker started',
  'Group DFSMaster initialized successfully',
  'DFS master is ready',
];

/**
 * Returns shell lines that set `t` to a process's start time in seconds since 1970, and `s` to that time in log
 * format. `ticks` count from boot.
 */
export function startClock(ticks: string): string {
  return [
    `b=$(awk '/^btime/ {print $2}' /proc/stat); t=$((b + ${Math.floor(Number(ticks) / TICKS)}))`,
    // both clocks count whole seconds
    `s=$(date -d "@$((t - 2))" '+%Y-%m-%d %H:%M:%S')`,
  ].join('\n');
}

/** Returns a command that searches a node's log for a start marker no older than the process, so that earlier starts are ignored. */
export function markerCommand(log: string, role: string, ticks: string): string {
  const phrases = role === 'controller' ? [...START_COMPLETE, ...CONTROLLER] : START_COMPLETE;
  return [
    startClock(ticks),
    `tail -c 4000000 ${quote(log)} 2>/dev/null | awk -v s="$s" 'substr($0, 1, 19) >= s && /${phrases.join('|')}/ {f = 1} END {print "MARK " f + 0}'`,
  ].join('\n');
}

/** Reads the output of `markerCommand`: true when the marker is there. */
export const isMarked = (output: string): boolean => /^MARK 1$/m.test(output);
