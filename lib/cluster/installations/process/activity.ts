// Tells a node that is slow to start or stop from one that hangs (docs/adr/076-waits-follow-progress.md).
//
// The node does not respond at these times, so one shell command samples three signs of work on its host:
//   LINES n   The log has gained n lines about replaying transactions.
//   LEFT n    n transactions still wait to be replayed, rolled back or flushed.
//   AT text   How far the node has come in its replay, or in its open files. Only a change of the text matters.
// `node-progress.ts` compares each sample with the earlier ones.
// https://docs.dolphindb.cn/zh/tutorials/node_startup_process_and_questions.html
import type { NodeArgs } from '@/lib/cluster/records/node';
import { quote, quoteAll } from '@/lib/core/commands/quote';
import { REPLAY_STEPS } from '@/lib/core/diagnosis/start-phase';
import { holdsData, isStandaloneNode } from '@/lib/core/topology/roles';
import { fileOf, logOf, pathsOf } from '../paths';
import { type LogMark, logAfter, markCommand, parseLogMarks } from './log-range';

export type Phase = 'start' | 'stop';

export interface ActivitySample {
  /** Where the log ends now. The next sample reads on from there. */
  logMark: LogMark | undefined;
  /** The number of replay lines since the previous sample. */
  replayLines: number;
  /** The `AT` lines. One that no earlier sample had means progress. */
  positions: string[];
  transactionsLeft: number;
}

/** Prints `LINES` for the part of the log after `mark`, and the last replay line as `AT`. */
function replayCommand(log: string, mark: LogMark): string {
  const replayLine = `^[^<]*<[A-Z]+> *: *(${REPLAY_STEPS})`;
  // The timestamp before "<INFO>" is cut off, so that a node that repeats one line shows no progress.
  return `${logAfter(log, mark)} | grep -aE ${quote(replayLine)} | awk '
  { last = $0 }
  END {
    print "LINES " NR
    if (NR) print "AT " substr(last, index(last, "<"), 300)
  }'`;
}

const DIRECTORY_SETTINGS = '(redoLogDir|TSDBRedoLogDir|PKEYRedoLogDir|chunkMetaDir|volumes)';
const DEFAULT_DIRECTORIES = 'log/redoLog,log/TSDBRedo,log/PKEYRedo,storage';

/** Prints the directories that may hold a node's transactions, one per line. Some are relative. */
function transactionDirectories(node: NodeArgs, pid: number): string {
  // A data node has its settings on its command line, and a standalone server in its config file.
  const config = isStandaloneNode(node) ? fileOf(node, 'dolphindb.cfg') : '/dev/null';
  const fromCommandLine = `tr '\\0' '\\n' </proc/${pid}/cmdline | sed -nE '/^-${DIRECTORY_SETTINGS}$/{n;p;}'`;
  const fromConfig = `sed -nE 's/^ *${DIRECTORY_SETTINGS} *=//p' ${quote(config)}`;
  const splitLists = `tr ',\\r' '\\n\\n'`;
  const fillInAlias = `awk -v alias=${quote(node.alias)} 'NF { gsub(/<ALIAS>/, alias); print }'`;
  return `{
  echo ${DEFAULT_DIRECTORIES}
  ${fromCommandLine}
  ${fromConfig}
} | ${splitLists} | ${fillInAlias}`;
}

/** A pending transaction has a redo log `<id>.log`, or a directory `LOG/<id>` from which it is rolled back. */
const TRANSACTION_PATH = String.raw`.*/\([0-9]+\.log\|LOG/[0-9]+\)`;

/** Prints `LEFT`. It counts by device and inode, because several settings may lead to the same directory. */
function transactionsLeftCommand(node: NodeArgs, pid: number): string {
  const { data, work } = pathsOf(node);
  // A relative directory is tried under each of these. An absolute one is listed once.
  const bases = [`${data}/${node.alias}`, data, work];
  return String.raw`${transactionDirectories(node, pid)} | while read -r setting; do
  for base in ${quoteAll(bases)}; do
    case $setting in /*) dir=$setting;; *) dir=$base/$setting;; esac
    [ ! -d "$dir" ] || find "$dir/" "$dir/LOG/" -maxdepth 1 -regex '${TRANSACTION_PATH}' -printf '%D.%i\n'
    [ "$dir" != "$setting" ] || break
  done
done | sort -u | awk 'END { print "LEFT " NR }'`;
}

/**
 * A start reads logs of transactions and metadata, and a stop writes chunks and checkpoints. `openMode` is a test for
 * `find`: a link in /proc/PID/fd has the write permission only if its file is open for writing.
 */
const WATCHED_FILES: Record<Phase, { openMode: string; names: string }> = {
  start: {
    openMode: '! -perm -u+w',
    names: '/([0-9]+[.]log|recover[.]log|[^/]*(editlog|checkpoint|DFSMetaLog|raftWAL|raftSnapshot)[^/]*)$',
  },
  stop: { openMode: '-perm -u+w', names: '/CHUNKS/|(checkpoint|raftSnapshot)[^/]*$' },
};

/** Prints one checksum of the watched files' names and offsets as `AT`, or nothing if none is open. */
function fileOffsetsCommand(pid: number, phase: Phase): string {
  const { openMode, names } = WATCHED_FILES[phase];
  const openFiles = `find /proc/${pid}/fd -type l ${openMode} -printf '%f %l\\n' | grep -aiE '${names}'`;
  // The first line of fdinfo is "pos: OFFSET". `cksum` prints a checksum and the length of its input.
  return String.raw`${openFiles} | while read -r fd name; do
  read -r _ offset </proc/${pid}/fdinfo/$fd && printf '%s %s\n' "$offset" "$name"
done | sort | cksum | awk '$2 { print "AT " $1 }'`;
}

/**
 * Returns a read-only command for `parseActivity`. It prints a few lines, however busy the node is. `previous` is the
 * `logMark` of the previous sample.
 */
export function activityCommand(node: NodeArgs, pid: number, phase: Phase, previous?: LogMark): string {
  const parts = [
    markCommand(logOf(node)),
    ...(phase === 'start' && previous ? [replayCommand(logOf(node), previous)] : []),
    ...(holdsData(node) ? [transactionsLeftCommand(node, pid)] : []),
    fileOffsetsCommand(pid, phase),
  ];
  // Files and the process itself may vanish during a sample, so errors are expected.
  return `( export LC_ALL=C\n${parts.join('\n')}\n) 2>/dev/null`;
}

export function parseActivity(output: string): ActivitySample {
  return {
    logMark: parseLogMarks(output)[0],
    replayLines: Number(/^LINES (\d+)$/m.exec(output)?.[1] ?? 0),
    positions: output.match(/^AT .*/gm) ?? [],
    transactionsLeft: Number(/^LEFT (\d+)$/m.exec(output)?.[1] ?? 0),
  };
}
