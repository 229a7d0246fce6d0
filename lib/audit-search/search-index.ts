// Narrows a search to the entries that may show its text (ADR 060). `textsOf` decides whether they do.
import 'server-only';
import { createHash } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { deckVersion } from '@/lib/core/version';
import { sentences } from '@/lib/platform/audit/action-words';
import { STARTS } from '@/lib/platform/audit/outcomes';
import { db } from '@/lib/platform/db/client';
import type { AuditEntry, AuditRange } from '@/lib/platform/db/generated/client';
import { inSteps } from '@/lib/platform/db/in-steps';
import { folded, textsOf } from './shown-entry';

/** The number of ids in a range. */
const RANGE_SIZE = 1000;
const RANGES_AT_ONCE = 8;
/** Reading and rendering this many entries holds the event loop for a few milliseconds. */
export const BATCH = 125;
/** A range stores an entry as one character, whose code is this plus the entry's place in the range. */
const FIRST_CODE = 32;
/** Longer than any script or test takes. */
const SETTLED_MS = 3_600_000;

/** Any release may render entries differently, so it builds its own index. */
const wording = `${deckVersion} ${createHash('sha256').update(JSON.stringify(sentences)).digest('hex').slice(0, 8)}`;

/** LIKE gives some characters a meaning, and the databases cannot store others. The index treats them all as one. */
const plain = (text: string): string => folded(text).replace(/[%_\\\0\uFFFD\p{Cs}]/gu, '?');

const wordsOf = (text: string): string[] => [...new Set(text.match(/[\p{L}\p{N}]+/gu))];

/** A script, a boot list and a test of the syslog server get their outcome after their entry is written. */
const mayChange = ({ action, outcome, at }: AuditEntry): boolean =>
  ((outcome === 'begun' && !STARTS.includes(action)) || action === 'audit-forwarding.test') &&
  Math.abs(Date.now() - at.getTime()) < SETTLED_MS;

const lastRange = (): Promise<Pick<AuditRange, 'firstId' | 'lastId' | 'wording'> | null> =>
  db().auditRange.findFirst({
    orderBy: { firstId: 'desc' },
    select: { firstId: true, lastId: true, wording: true },
  });

/** Returns the id up to which the index covers all entries. */
export async function lastIndexed(): Promise<number> {
  const last = await lastRange();
  return last?.wording === wording ? last.lastId : 0;
}

/** Renders the entries of a range, up to the first one that may still change. */
async function rangeFrom(firstId: number): Promise<AuditRange> {
  const showing = new Map<string, string>();
  let lastId = firstId - 1;
  for (let isWhole = true; isWhole; await setImmediate()) {
    const where = { id: { gt: lastId, lt: firstId + RANGE_SIZE } };
    const entries = await db().auditEntry.findMany({ where, orderBy: { id: 'asc' }, take: BATCH });
    const open = entries.findIndex(mayChange);
    for (const entry of open < 0 ? entries : entries.slice(0, open)) {
      const code = String.fromCharCode(FIRST_CODE + entry.id - firstId);
      for (const text of new Set(textsOf(entry)))
        if (text) showing.set(text, (showing.get(text) ?? '') + code);
      lastId = entry.id;
    }
    isWhole = open < 0 && entries.length === BATCH;
  }
  const lines = [...showing.keys()].map(plain).join('\n');
  const entries = [...showing.values()].join('\n');
  return { firstId, lastId, wording, words: wordsOf(lines).join(' '), lines, entries };
}

/** Indexes the range of the next entry, or deletes some ranges of another wording. Returns false if nothing was left to do. */
export async function indexNextRange(): Promise<boolean> {
  const last = await lastRange();
  if (last && last.wording !== wording) {
    await db().auditRange.deleteMany({ where: { firstId: { gt: last.firstId - 20 * RANGE_SIZE } } });
    return true;
  }
  const where = { id: { gt: last?.lastId ?? 0 } };
  const next = await db().auditEntry.findFirst({ where, orderBy: { id: 'asc' } });
  if (!next || mayChange(next)) return false;
  const range = await rangeFrom(next.id - ((next.id - 1) % RANGE_SIZE));
  // The clock was set back, so that an indexed entry looks new again.
  if (range.lastId < next.id) return false;
  const { firstId } = range;
  await db().auditRange.upsert({
    where: { firstId },
    create: range,
    update: range,
    select: { firstId: true },
  });
  return true;
}

/** Returns the ids of the entries of a range that have a line with the text, newest first. */
function idsIn(
  { firstId, lines, entries }: Pick<AuditRange, 'firstId' | 'lines' | 'entries'>,
  wanted: string,
): number[] {
  const showing = entries.split('\n');
  const codes = lines.split('\n').flatMap((line, at) => (line.includes(wanted) && showing[at]) || []);
  return [...new Set(codes.join(''))]
    .map((code) => firstId + code.charCodeAt(0) - FIRST_CODE)
    .sort((a, b) => b - a);
}

/** Returns a batch of the newest indexed entries that may show the text, and the id with which to continue. */
export async function candidates(
  text: string,
  { gt, lte }: { gt: number; lte: number },
): Promise<{ ids: number[]; rest: number }> {
  const wanted = plain(text);
  // The words are much shorter than the lines, which the database then need not read.
  const AND = [
    ...wordsOf(wanted).map((contains) => ({ words: { contains } })),
    { lines: { contains: wanted } },
  ];
  const ranges = await db().auditRange.findMany({
    where: { firstId: { gt: gt + 1 - RANGE_SIZE, lte }, AND },
    orderBy: { firstId: 'desc' },
    select: { firstId: true, lines: true, entries: true },
    take: RANGES_AT_ONCE,
  });
  const ids: number[] = [];
  for (const range of ranges)
    for (const id of idsIn(range, wanted)) {
      if (ids.length === BATCH) return { ids, rest: id };
      if (id <= lte) ids.push(id);
    }
  const last = ranges.at(-1)?.firstId ?? Infinity;
  return { ids, rest: Math.min(last - 1, ranges.length < RANGES_AT_ONCE ? gt : lte) };
}

export function startAuditIndex(): void {
  startJob({
    name: 'audit-index',
    title: { en: 'Index the audit log for searches', zh: '为审计日志建立搜索索引' },
    firstMs: 30_000,
    everyMs: 300_000,
    run: () => inSteps(indexNextRange, AbortSignal.timeout(240_000)),
  });
}
