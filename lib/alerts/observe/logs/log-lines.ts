import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { z } from 'zod';
import { resolveNodes } from '@/lib/cluster/records/resolve-nodes';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { toAppError } from '@/lib/core/errors/errors';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { type Clean, lineCleaner } from '@/lib/monitoring/logs/clean';
import { withoutScripts } from '@/lib/monitoring/logs/scripts';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { json } from '@/lib/runs/store';
import { requireAccount } from '../failed-jobs';
import { hitOf, type ScanWindow, StoredHit } from './log-hit';
import { matchingLines } from './log-match';
import { type LogPattern, listPatterns } from './log-patterns';
import type { Scan } from './log-scan';
import { withLogSources } from './log-sources';
import { type Position, scanNewLines } from './new-log-lines';

const State = z.object({
  /** How far the run log of each node was read, in bytes. */
  read: z.record(z.string(), z.number()),
  /** The same for nodes that write to a renamed log. */
  renamed: z.record(z.string(), z.object({ file: z.string(), offset: z.number() })).optional(),
  /** The first timestamp of each file in `read`. */
  began: z.record(z.string(), z.string()).optional(),
  hits: z.array(StoredHit),
});
type State = z.infer<typeof State>;

/** Per pattern, node and round. */
const KEPT_LINES = 100;
const LINE_CHARS = 4000;
/** Other work gets a turn after this many entries. */
const BATCH = 1000;

/** When a cluster's logs were last scanned, and which could not be read. */
export interface LogScan {
  at?: number;
  unread: { subject: string; why: Text }[];
}

const known = () =>
  singleton('alert-log-lines', () => ({
    states: new Map<string, State>(),
    slow: new Set<string>(),
    scans: new Map<string, LogScan>(),
    /** When each node's log was last read to its end. */
    caughtUp: new Map<string, number>(),
    inTurn: keyedMutex(),
  }));

/** Returns the recent matches in a cluster's logs. Undefined until the first scan. */
export const logHitsOf = (clusterId: string): StoredHit[] | undefined => known().states.get(clusterId)?.hits;

async function stateOf(clusterId: string): Promise<State> {
  const row =
    known().states.get(clusterId) ?? (await db().logWatch.findUnique({ where: { clusterId } }))?.state;
  return State.catch({ read: {}, hits: [] }).parse(row);
}

async function keep(clusterId: string, now: State): Promise<void> {
  known().states.set(clusterId, now);
  const state = json(now);
  await db().logWatch.upsert({ where: { clusterId }, create: { clusterId, state }, update: { state } });
}

/** An expression that times out is not tried again until it is changed. */
function found(pattern: LogPattern, lines: string[]): string[] {
  try {
    return matchingLines(pattern, lines);
  } catch (err) {
    known().slow.add(pattern.text);
    logger().warn({ err, pattern: pattern.text }, 'a log pattern is too slow to match');
    return [];
  }
}

const tooSlow = ({ name }: LogPattern): Text => ({
  en: `The log pattern “${name.en}” takes too long to match, so Deck skips it. Simplify its regular expression.`,
  zh: `监控内容“${name.zh}”匹配耗时过长，已被跳过。请简化其正则表达式。`,
});

const isFor = ({ nodes }: LogPattern, alias: string) => nodes.length === 0 || nodes.includes(alias);

/** Collects the newest matches of each pattern in `matches`. */
function scanFor(patterns: LogPattern[], clean: Clean, matches: Map<LogPattern, string[]>): Scan {
  const wanted = (): LogPattern[] => patterns.filter(({ text }) => !known().slow.has(text));
  const take: Scan['take'] = async (entries, only) => {
    let count = 0;
    for (let at = 0; at < entries.length; at += BATCH) {
      if (at > 0) await setImmediate();
      // Match the masked text, so that a pattern cannot be used to guess a secret.
      const lines = entries
        .slice(at, at + BATCH)
        .map((text) => clean(withoutScripts(text).slice(0, LINE_CHARS)));
      for (const pattern of wanted().filter((each) => each === (only ?? each))) {
        const added = found(pattern, lines);
        count += added.length;
        // Lines begin with their time.
        if (added.length > 0)
          matches.set(pattern, [...(matches.get(pattern) ?? []), ...added].sort().slice(-KEPT_LINES));
      }
    }
    return count;
  };
  return { wanted, take, gaps: [] };
}

/** Clusters and nodes whose logs could not be read last time. */
const failing = () => singleton('alert-log-failures', () => new Set<string>());

function warnOnce(key: string, details: { err: unknown; clusterId: string; alias?: string }): void {
  noteFault(details.err);
  if (!failing().has(key)) logger().warn(details, 'cannot read logs; their alerts are paused');
  failing().add(key);
}

const isRuleOn = sharedValue(
  'log-rule-on',
  async (): Promise<boolean> =>
    (await db().alertRule.count({ where: { kind: 'log-line', enabled: false } })) === 0,
);

const patternsFor = async (clusterId: string): Promise<LogPattern[]> =>
  (await listPatterns()).filter((each) => each.enabled && (each.clusterId ?? clusterId) === clusterId);

/** Returns undefined if the cluster's logs are not watched. */
export async function logScanOf(clusterId: string): Promise<LogScan | undefined> {
  if (!(await isRuleOn()) || (await patternsFor(clusterId)).length === 0) return undefined;
  return known().scans.get(clusterId) ?? { unread: [] };
}

async function inspect(clusterId: string, unread: LogScan['unread']): Promise<void> {
  const patterns = await patternsFor(clusterId);
  const before = await stateOf(clusterId);
  const hits = before.hits.filter(({ alias, pattern }) =>
    patterns.some((each) => each.text === pattern && isFor(each, alias)),
  );
  // Record the state now, even if no node responds.
  known().states.set(clusterId, { ...before, hits });
  if (patterns.length === 0) return keep(clusterId, { read: {}, hits });
  await requireAccount(clusterId);
  const clean = await lineCleaner(clusterId);
  const nodes = (await resolveNodes(clusterId)).filter(({ alias }) =>
    patterns.some((each) => isFor(each, alias)),
  );
  const read: State['read'] = {};
  const renamed: State['renamed'] = {};
  const began: State['began'] = {};
  const fresh: [LogPattern, string[], ScanWindow][] = [];
  const { caughtUp } = known();
  for (const node of nodes) {
    const { alias } = node;
    let position: Position = {
      end: before.read[alias],
      began: before.began?.[alias],
      renamed: before.renamed?.[alias],
    };
    const key = `${clusterId} ${alias}`;
    const matches = new Map<LogPattern, string[]>();
    const reading: ScanWindow = { alias, clock: undefined, since: 0, now: Date.now() };
    try {
      const scan = scanFor(
        patterns.filter((each) => isFor(each, alias)),
        clean,
        matches,
      );
      await withLogSources(clusterId, node, async (sources, clock) => {
        const next = await scanNewLines(sources, position, scan).finally(async () => {
          if (matches.size > 0) reading.clock = await clock();
        });
        // A file that was replaced or shortened is read from its start, and may hold old lines.
        if (next.began === position.began && Number(next.end) >= Number(position.end))
          reading.since = caughtUp.get(key) ?? 0;
        else caughtUp.delete(key);
        position = next;
      });
      if (scan.gaps.length === 0) caughtUp.set(key, reading.now);
      unread.push(...scan.gaps.map((why) => ({ subject: alias, why })));
      failing().delete(key);
    } catch (err) {
      unread.push({ subject: alias, why: toAppError(err).text });
      warnOnce(key, { err, clusterId, alias });
    }
    for (const match of matches) fresh.push([...match, { ...reading, now: Date.now() }]);
    if (position.end !== undefined) read[alias] = position.end;
    if (position.began !== undefined) began[alias] = position.began;
    if (position.renamed) renamed[alias] = position.renamed;
  }
  for (const pattern of patterns)
    if (known().slow.has(pattern.text)) unread.push({ subject: '', why: tooSlow(pattern) });
  // A hit may have been acknowledged during the read.
  const last = new Map(logHitsOf(clusterId)?.map((hit) => [`${hit.alias} ${hit.pattern}`, hit]));
  for (const [pattern, lines, reading] of fresh) {
    const subject = `${reading.alias} ${pattern.text}`;
    last.set(subject, hitOf(pattern, lines, reading, last.get(subject)));
  }
  await keep(clusterId, { read, began, renamed, hits: [...last.values()] });
}

/**
 * Scans the new log lines of these clusters, one cluster at a time. Lines that cannot be read now are read later,
 * and none is read twice.
 */
export async function sampleLogLines(clusterIds: string[]): Promise<void> {
  if (!(await isRuleOn())) return;
  const { inTurn, scans } = known();
  for (const clusterId of clusterIds) {
    const unread: LogScan['unread'] = [];
    try {
      await inTurn(clusterId, () => sharingSessions(() => inspect(clusterId, unread)));
      failing().delete(clusterId);
    } catch (err) {
      unread.push({ subject: '', why: toAppError(err).text });
      warnOnce(clusterId, { err, clusterId });
    }
    scans.set(clusterId, { at: Date.now(), unread });
  }
}

/** Drops an acknowledged hit. Its alert clears at the next evaluation. */
export async function forgetHit(clusterId: string, subject: string): Promise<void> {
  const state = await stateOf(clusterId);
  const hits = state.hits.filter(({ alias, pattern }) => `${alias} ${pattern}` !== subject);
  await keep(clusterId, { ...state, hits });
}
