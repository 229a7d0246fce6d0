import fc from 'fast-check';
import { expect, test } from 'vitest';
import { freezeAt, freezesFrom } from '@/lib/change-control/calendar';
import type { ChangeRules } from '@/lib/change-control/policy-schema';
import { mergeWarnings, rulesDiffer, stricterRules } from './stricter-rules';

const START = Date.parse('2027-01-04T00:00:00Z');
const time = fc.constantFrom('00:00', '09:00', '15:00', '22:00');
const days = fc.uniqueArray(fc.integer({ min: 1, max: 7 }), { minLength: 1 });
const exception = fc
  .tuple(fc.constantFrom('open' as const, 'frozen' as const), fc.integer({ min: 4, max: 7 }), fc.nat(2))
  .map(([kind, day, more]) => ({ kind, from: `2027-01-0${day}`, to: `2027-01-0${day + more}`, note: '' }));
const rules: fc.Arbitrary<ChangeRules> = fc.record(
  {
    approval: fc.boolean(),
    lockDirect: fc.boolean(),
    timeZone: fc.constant('UTC'),
    windows: fc.array(fc.record({ days, from: time, to: time }), { maxLength: 2 }),
    exceptions: fc.array(exception, { maxLength: 2 }),
  },
  { noNullPrototype: true },
);

test('merged rules hold back whatever either set does, and equal rules stay as they are', () => {
  fc.assert(
    fc.property(rules, rules, (restored, later) => {
      const merged = stricterRules(restored, later);
      const freezes = freezesFrom(merged, START);
      for (const each of [restored, later]) {
        expect(merged.approval || !each.approval).toBe(true);
        expect(merged.lockDirect || !each.lockDirect).toBe(true);
        for (const { from, to } of freezesFrom(each, START))
          expect(freezeAt(freezes, Math.max(from, START))?.to ?? Infinity).toBeGreaterThanOrEqual(
            to ?? Infinity,
          );
        for (const { from } of freezesFrom(each, START))
          expect(freezeAt(freezes, Math.max(from, START))).toBeDefined();
      }
      expect(rulesDiffer(restored, stricterRules(restored, restored))).toBe(false);
    }),
    { numRuns: 30 },
  );
});

test('a time zone that was corrected after the backup stays corrected', () => {
  const windows = [{ days: [1], from: '09:00', to: '15:00' }];
  const restored = { approval: false, lockDirect: true, timeZone: 'CST', windows, exceptions: [] };
  const later = { ...restored, timeZone: 'Asia/Shanghai' };
  expect(stricterRules(restored, later)).toEqual(later);
  expect(stricterRules(restored, { ...later, windows: [] })).toEqual(restored);
});

test('freezes that only the backup has keep their moments under another time zone', () => {
  const zone = fc.constantFrom('UTC', 'Asia/Shanghai', 'America/New_York', 'Asia/Kolkata', 'UTC+8');
  const now = fc.constantFrom(START, Date.parse('2027-03-01T00:00:00Z'));
  fc.assert(
    fc.property(rules, rules, zone, zone, now, (first, second, ours, theirs, at) => {
      const restored = { ...first, timeZone: ours };
      const later = {
        ...second,
        timeZone: theirs,
        windows: second.windows.map((each) => ({ ...each, from: '10:10' })),
        exceptions: second.exceptions.filter(({ kind }) => kind === 'open'),
      };
      const freezes = freezesFrom(stricterRules(restored, later, START), at);
      for (const { from, to } of [restored, later].flatMap((each) => freezesFrom(each, at))) {
        if (to === null || to > at + 30 * 86_400_000) continue;
        const freeze = freezeAt(freezes, Math.max(from, at));
        expect(freeze && (freeze.to ?? Infinity)).toBeGreaterThanOrEqual(to);
      }
    }),
    { numRuns: 40 },
  );
});

test('a converted window freezes nothing else, and the restore reports it', () => {
  const windows = [{ days: [1, 7], from: '17:00', to: '23:30' }];
  const restored = { approval: false, lockDirect: true, timeZone: 'UTC', windows, exceptions: [] };
  const noon = { days: [3], from: '12:00', to: '13:00' };
  const later = { ...restored, timeZone: 'Asia/Shanghai', windows: [noon] };
  expect(stricterRules(restored, later).windows).toEqual([
    noon,
    { days: [1, 2], from: '01:00', to: '07:30' },
  ]);
  expect(mergeWarnings('prod', restored, later)).toMatchObject([
    { en: expect.stringContaining('from UTC to Asia/Shanghai') },
  ]);
  const full = {
    ...restored,
    windows: Array.from({ length: 20 }, (_, n) => ({ ...noon, to: `13:${n + 10}` })),
  };
  expect(mergeWarnings('prod', restored, full)).toMatchObject([{ en: expect.stringContaining('left out') }]);
});
