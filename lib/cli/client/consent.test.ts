import { describe, expect, test } from 'vitest';
import {
  type Consent,
  needsToken,
  tokenOf,
  tokensOf,
  unapproved,
  wordFor,
} from '@/lib/core/findings/consent';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { refusalFor } from '@/lib/operations/review/refusal';
import { operations } from '@/lib/registry/kinds';
import { dataUnchecked, dataWritten } from '@/lib/safety/rewind/findings';
import {
  deletingCases,
  deletingCopies,
  keepingData,
  writerCases,
} from '@/lib/testing/operations/deleting-cases';
import type { Flags } from '../usage';
import { type Asked, consentOf, missingFlags } from './consent';

const asked = (findings: Finding[]): Asked => ({ findings, word: wordFor(findings, 'demo') });

/** Returns the flags that a dry run prints, as a user would paste them. */
function printedFlags(findings: Finding[]): Flags {
  const text = missingFlags(asked(findings), {}, true)?.en ?? '';
  const accept = text.match(/(?<=--accept )\S+/g) ?? [];
  for (const key of accept) expect(key).toMatch(/^[A-Z-]+(@[\w./-]+)?(:[0-9a-f]{12})?$/);
  return { accept, confirm: text.match(/(?<=--confirm )\S+/)?.[0], yes: text.includes('--yes') };
}

/** The consent that each client gives at the start, after the user has confirmed the earlier review. */
const clients: Record<string, (seen: Finding[]) => Consent> = {
  'printed flags': (seen) => consentOf(printedFlags(seen)),
  'the API’s keys': (seen) => ({ ...asked(seen), accepted: seen.map(tokenOf) }),
  'the console': (seen) => ({ ...asked(seen), accepted: tokensOf(seen.filter(needsToken)), routine: true }),
};

const started = (now: Finding[], consent: Consent): string =>
  refusalFor(now, consent, 'demo')?.text.en ?? 'started';

const bareFlags = (seen: Finding[]): Flags => ({
  ...printedFlags(seen),
  accept: seen.map(({ rule }) => rule),
});

const CHANGED = 'Nothing was deleted or changed, because the facts have changed since the review.';

test('every operation has a case, or a reason why it needs none', () => {
  const listed = [...Object.keys(deletingCases), ...Object.values(keepingData).flat()];
  expect(listed.sort()).toEqual(Object.keys(operations).sort());
});

describe.each(Object.entries(deletingCases))('%s', (kind, reviewed) => {
  test.each(Object.entries(clients))('is refused after its facts change, with %s', (_, consentFor) => {
    const seen = reviewed(1);
    const same = reviewed(1);
    const now = reviewed(2);
    expect([...seen, ...now].filter(forbids)).toEqual([]);
    expect(started(same, consentFor(seen))).toBe('started');
    // A restore point never changes. What can change is that it becomes the last one, which is a hazard of its own.
    const isNewHazard = kind === 'delete-restore-point';
    expect(started(now, consentFor(seen))).toContain(isNewHazard ? 'the only verified' : CHANGED);
  });

  test('is covered by its approval only while the facts are the same', () => {
    expect(unapproved(reviewed(1), reviewed(1))).toEqual([]);
    expect(unapproved(reviewed(2), reviewed(1))).not.toEqual([]);
  });

  test('starts with bare codes only if no rows are lost permanently', () => {
    const flags = bareFlags(reviewed(2));
    const now = reviewed(3);
    const refusal = refusalFor(now, consentOf(flags), 'demo');
    const missing = missingFlags(asked(now), flags)?.en;
    if (deletingCopies.includes(kind)) return expect([refusal, missing]).toEqual([undefined, undefined]);
    expect([refusal?.detail.remedy?.en, missing]).toEqual(
      Array(2).fill(expect.stringContaining('A code alone')),
    );
    expect(refusalFor(reviewed(2), consentOf(flags), 'demo')).toBeDefined();
  });
});

test.each(['drop-partitions', 'set-retention'])(
  'bare codes let %s delete what a verified restore point holds',
  (kind) => {
    const held = (rows: number) => deletingCases[kind](rows, true);
    const consent = consentOf(bareFlags(held(2)));
    expect(started(held(3), consent)).toBe('started');
    expect(started(deletingCases[kind](3), consentOf(bareFlags(deletingCases[kind](2))))).not.toBe('started');
  },
);

test.each(Object.entries(writerCases))('a running writer voids no confirmation of %s', (_, reviewed) => {
  const seen = reviewed(1);
  const now = reviewed(2);
  for (const consentFor of Object.values(clients)) expect(started(now, consentFor(seen))).toBe('started');
  expect(unapproved(now, seen)).toEqual([]);
});

test.each([
  ['another node’s', { alias: 'n2', covers: ['/a'] }],
  ['another of the same node', { alias: 'n1', covers: ['/b'] }],
])('the token of one hazard does not accept %s, and is not called outdated', (_, other) => {
  const one = finding.warning('LOSS', { en: 'one', zh: '一', accept: 'read', alias: 'n1', covers: ['/a'] });
  const both = [one, { ...one, ...other, message: { en: 'other', zh: '二' } }];
  for (const consentFor of Object.values(clients)) expect(started(both, consentFor([one]))).toBe('other');
});

test.each([
  ['another backup', { backupId: 'old' }],
  ['a second restore', { restoresDone: 1 }],
])('the loss that was accepted for a restore is not accepted for %s', (_, change) => {
  const changes = [{ subject: 'dfs://o', detail: '1 chunk write' }];
  const [seen, older] = [{}, change].map((more) => {
    const target = {
      plan: { kind: 'restore' },
      restores: true,
      backupId: 'new',
      restoresDone: 0,
      ...more,
    } as never;
    return [dataWritten(target, changes), dataUnchecked(target, changes, [])];
  });
  for (const [at, other] of older.entries())
    for (const consentFor of Object.values(clients))
      expect(started([other], consentFor([seen[at]]))).toContain(CHANGED);
});
