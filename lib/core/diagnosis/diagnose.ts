import type { Text } from '@/lib/core/text';
import { signatures } from './explain';
import { diskRemedy } from './host-signatures';
import { type LogFinding, LogScanner } from './scan';
import type { Explanation } from './signature';

const tableOrder = signatures.map(({ code }) => code);
const ENTRY_LINES = 20;
const UNKNOWN_SHOWN = 3;
const VAGUE = new Set(['START-DATA-NODE-FAILED', 'START-CONTROLLER-FAILED']);

/** A lower rank is more likely the cause: fatal problems, then those a node can survive, then messages without a known reason. */
function rank({ code, impact, refId }: LogFinding): number {
  const tier = impact === 'stop' ? 3 : VAGUE.has(code) ? 2 : impact === 'obstacle' ? 1 : 0;
  return tier * 1000 + (refId ? 0 : 1 + tableOrder.indexOf(code));
}

function likeliestFirst(lines: readonly string[], running: boolean): LogFinding[] {
  const scanner = new LogScanner(running);
  for (const line of lines) scanner.add(line);
  return scanner.finish().sort((a, b) => rank(a) - rank(b));
}

/** Returns why a start failed, from the node's output since that start. Undefined if no known problem is found. */
export function diagnose(output: string): LogFinding | undefined {
  return likeliestFirst(output.split(/\r?\n/), false).find(
    ({ impact }) => impact !== 'runtime' && impact !== 'routine',
  );
}

/** Returns why a running node exited, or why its next start failed, from its last log lines. Errors that a node survives never count. */
export function diagnoseExit(lastLines: readonly string[]): LogFinding | undefined {
  return likeliestFirst(lastLines, true).find(({ impact }) => impact === 'fatal' || impact === 'startup');
}

/**
 * Returns one line for each of the most frequent unknown errors, except single ones that `shown` has already. The counts
 * are lower bounds, because a host sends only one example of each older error.
 */
export function unknownErrorLines(lines: readonly string[], shown: string): string[] {
  const scanner = new LogScanner();
  // A node's console output repeats lines of its log.
  for (const line of new Set(lines)) scanner.add(line);
  scanner.finish();
  return scanner.unknown.mostFrequent(UNKNOWN_SHOWN).flatMap(({ count, line }) => {
    if (count > 1) return `≥${count}× ${line}`;
    return shown.includes(line.slice(0, 100)) ? [] : line;
  });
}

/** Explains full disks, given by mount point. They outrank the log, which the node may not have been able to write. */
export function diskFull(disks: string[]): Explanation | undefined {
  if (disks.length === 0) return undefined;
  const list = disks.join(', ');
  return {
    code: 'START-DISK-FULL',
    impact: 'obstacle',
    cause: { en: `The host’s disk is full: ${list}.`, zh: `主机磁盘已满：${list}。` },
    remedy: diskRemedy,
  };
}

/** Returns the cause and remedy of a known error that a running server returned to a step of a run. */
export function adviceFor(errorText: string): Text | undefined {
  const known = likeliestFirst(errorText.split(/\r?\n/), true).find(
    ({ impact, refId }) => refId !== undefined || impact === 'obstacle' || impact === 'runtime',
  );
  if (!known) return undefined;
  const { cause, remedy } = known;
  return { en: `${cause.en} ${remedy.en}`, zh: `${cause.zh}${remedy.zh}` };
}

/** Explains one entry of the Logs tab, which includes the lines without a timestamp that follow it. */
export function diagnoseEntry(text: string): LogFinding | undefined {
  return likeliestFirst(text.split('\n', ENTRY_LINES), false)[0];
}
