// Runs the comparisons, and counts a failure only if nothing but the reader can explain it.

import { setTimeout as sleep } from 'node:timers/promises';
import {
  failuresIn,
  gatedReaders,
  type ReaderName,
  type ReaderResult,
  readerNames,
} from '@/lib/core/dolphindb/readers';
import { toAppError } from '@/lib/core/errors/errors';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { holdsData } from '@/lib/core/topology/roles';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { scratchChunks } from '@/lib/protocols/dolphindb/known-answers';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import { ungated } from '@/lib/protocols/dolphindb/reader-gate';
import { flushCache } from '@/lib/protocols/dolphindb/table-backups';
import { type Bench, comparisons, Mismatch, Undecided } from './comparisons';
import { readScratch } from './scratch-table';

/** Longer than a commit takes to reach the leader and every replica. */
const RECHECK_MS = 3000;

export type Sessions = Pick<Bench, 'leader' | 'nodes' | 'spare' | 'isStandalone'>;

export function whyUntested(error: unknown): string {
  if (error instanceof Undecided) return error.message;
  const { code, detail, text } = toAppError(error);
  return `${code}: ${detail.seen ?? text.en}`;
}

function resultOf(reader: ReaderName, error: unknown, { isStandalone }: Bench): ReaderResult {
  if (error instanceof Mismatch) return { reader, state: 'failed', seen: error.message };
  const reply = cannotTellOf(error)?.seen;
  // The comparison of functions reports one that is missing, and Deck has fallbacks that recognise this refusal.
  const isAbsent = isDdbError(error, 'DDB-UNKNOWN-FUNCTION') || (isStandalone && reader === 'readiness');
  return reply && !isAbsent && gatedReaders.includes(reader)
    ? { reader, state: 'failed', seen: `expected a result, received: ${reply}` }
    : { reader, state: 'untested', seen: whyUntested(error) };
}

/** Throws unless exactly the nodes that Deck asks are online, and still the same processes. */
export async function requireAllNodes({ leader, nodes }: Sessions): Promise<void> {
  const online = (await clusterPerf(leader)).flatMap((row) =>
    holdsData(row) && row.online ? row.alias : [],
  );
  const asked = nodes.map(({ alias }) => alias);
  const odd = [...online, ...asked].filter((alias) => !online.includes(alias) || !asked.includes(alias));
  if (odd.length > 0) throw new Undecided(`offline, or not registered in Deck: ${odd.join(', ')}`);
  await Promise.all(nodes.map(({ session }) => version(session)));
}

async function round(sessions: Sessions): Promise<ReaderResult[]> {
  const results = new Map<ReaderName, ReaderResult>();
  const hasPassed = (reader: ReaderName): boolean => results.get(reader)?.state === 'passed';
  const bench: Bench = { ...sessions, chunks: [], held: new Map(), hasPassed };
  await readScratch(bench.nodes[0].session);
  for (const reader of Object.keys(comparisons) as ReaderName[]) {
    const { needs = [], compare } = comparisons[reader];
    try {
      const missing = needs.find((each) => !hasPassed(each));
      if (missing) throw new Undecided(`it needs the reader ${missing}`);
      if (reader === 'chunks') bench.chunks = await scratchChunks(bench.leader);
      await compare(bench);
      results.set(reader, { reader, state: 'passed' });
    } catch (error) {
      results.set(reader, resultOf(reader, error, bench));
    }
  }
  const all = readerNames.flatMap((reader) => results.get(reader) ?? []);
  if (failuresIn({ results: all }).length === 0) return all;
  // The known answers held only if nothing has changed meanwhile.
  await requireAllNodes(sessions);
  await readScratch(bench.nodes[0].session);
  const isSame =
    bench.chunks.length === 0 ||
    JSON.stringify(bench.chunks) === JSON.stringify(await scratchChunks(bench.leader));
  const changed = { state: 'untested', seen: 'the scratch table changed during the test' } as const;
  return all.map((each) => (each.state === 'failed' && !isSame ? { ...each, ...changed } : each));
}

/** Row counts may leave out the cache engine. A server without one refuses this. */
async function flushRows({ nodes }: Sessions, signal: AbortSignal): Promise<void> {
  const options = { timeoutMs: 60_000, signal };
  await Promise.all(nodes.map(({ session }) => flushCache(session, 'OLAP', options).catch(() => undefined)));
}

/** Compares every reader with the scratch table. A reader fails only if it is wrong twice. Throws if a node or the table cannot be read. */
export function compareReaders(sessions: Sessions, signal: AbortSignal): Promise<ReaderResult[]> {
  const isFinal = ({ reader, state }: ReaderResult): boolean =>
    state === 'passed' || (sessions.isStandalone && reader === 'recovery');
  return ungated(async () => {
    const first = await round(sessions);
    if (first.every(isFinal)) return first;
    if (first.some(({ reader, state }) => state === 'failed' && ['tablets', 'rows'].includes(reader)))
      await flushRows(sessions, signal);
    await sleep(RECHECK_MS, undefined, { signal });
    return (await round(sessions)).map((now, at): ReaderResult => {
      const before = first[at] ?? now;
      if (now.state === 'passed' || (now.state === 'failed' && before.state === 'failed')) return now;
      return before.state === 'passed' ? before : { ...now, state: 'untested' };
    });
  });
}
