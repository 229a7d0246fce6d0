import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { AlertEvent, Observation } from '../checks/judge';
import type { Rule } from '../checks/list';
import { evaluate, type Memory, memoryOf } from './evaluate';

const rule: Rule = {
  kind: 'node-down',
  enabled: true,
  severity: 'critical',
  threshold: null,
  forS: 10,
  clearS: 5,
};
type Input = Observation['state'] | 'missing';

function seen(state: Input, subject = 'd1'): Observation[] {
  if (state === 'missing') return [];
  const message = { en: `${subject} down`, zh: `${subject} 宕机` };
  return [{ kind: 'node-down', subject, state, message, seen: state }];
}

interface At {
  at: number;
  event: AlertEvent;
}

/** Returns the events for a sequence of [seconds since the last poll, observation]. */
function play(sequence: [number, Input][], rules = [rule], from: Memory = new Map()): At[] {
  let memory = from;
  let at = 0;
  const all: At[] = [];
  for (const [wait, state] of sequence) {
    at += wait;
    const result = evaluate(seen(state), rules, memory, at * 1000);
    memory = result.memory;
    all.push(...result.events.map((event) => ({ at, event })));
  }
  return all;
}

const each = (count: number, state: Input): [number, Input][] =>
  Array.from({ length: count }, () => [1, state]);
const types = (events: At[]) => events.map(({ at, event }) => `${at} ${event.type}`);

describe('evaluate', () => {
  test('raises once a condition has lasted forS, and clears once it has been over for clearS', () => {
    expect(types(play([...each(30, 'bad'), ...each(30, 'good'), ...each(30, 'bad')]))).toEqual([
      '11 raise',
      '36 clear',
      '71 raise',
    ]);
  });

  test('records the observation that raised the alert', () => {
    const [first] = play(each(20, 'bad'));
    expect(first?.event).toMatchObject({
      subject: 'd1',
      severity: 'critical',
      seen: 'bad',
      message: { en: 'd1 down' },
    });
  });

  test('flapping input neither raises nor clears an alert', () => {
    const flapping = Array.from({ length: 600 }, (_, i): [number, Input] => [1, i % 2 ? 'bad' : 'good']);
    expect(play(flapping)).toEqual([]);
    expect(types(play([...each(12, 'bad'), ...flapping]))).toEqual(['11 raise']);
  });

  test('a value between the raise and clear thresholds neither raises nor clears an alert', () => {
    expect(play(each(100, 'between'))).toEqual([]);
    expect(types(play([...each(11, 'bad'), ...each(100, 'between')]))).toEqual(['11 raise']);
    expect(play([...each(9, 'bad'), ...each(9, 'between'), ...each(9, 'bad')])).toEqual([]);
  });

  test.each([0, 5])('one better sample does not reset the wait, with clearS %i', (clearS) => {
    for (const state of ['good', 'between'] as const) {
      const sequence = [...each(9, 'bad'), ...each(1, state), ...each(9, 'bad')];
      expect(types(play(sequence, [{ ...rule, clearS }]))).toEqual(['13 raise']);
    }
  });

  test('a condition that has been over for clearS starts a new wait', () => {
    expect(play([...each(9, 'bad'), ...each(6, 'good'), ...each(10, 'bad')])).toEqual([]);
  });

  test('missing data neither raises nor clears an alert, and pauses the timers', () => {
    expect(play([...each(5, 'bad'), ...each(1000, 'missing')])).toEqual([]);
    expect(types(play([...each(5, 'bad'), ...each(1000, 'missing'), ...each(6, 'bad')]))).toEqual([
      '1011 raise',
    ]);
    expect(types(play([...each(11, 'bad'), ...each(3, 'good'), ...each(1000, 'missing')]))).toEqual([
      '11 raise',
    ]);
  });

  test('a long gap between polls counts as missing data', () => {
    expect(play([...each(5, 'bad'), [3600, 'bad']])).toEqual([]);
  });

  test('an alert that was open before a restart stays open while its condition holds, and clears afterwards', () => {
    const open = memoryOf([{ kind: 'node-down', subject: 'd1' }], 0);
    expect(play(each(100, 'bad'), [rule], open)).toEqual([]);
    expect(types(play(each(100, 'good'), [rule], open))).toEqual(['6 clear']);
  });

  test('disabling a rule clears its open alerts and raises no new ones', () => {
    const open = memoryOf([{ kind: 'node-down', subject: 'd1' }], 0);
    expect(types(play(each(100, 'bad'), [{ ...rule, enabled: false }], open))).toEqual(['1 clear']);
  });

  test('each subject is evaluated independently', () => {
    const both = evaluate(
      [...seen('bad', 'd1'), ...seen('good', 'd 2')],
      [{ ...rule, forS: 0 }],
      new Map(),
      0,
    );
    expect(both.events.map(({ type, subject }) => `${type} ${subject}`)).toEqual(['raise d1']);
  });

  const input = fc.constantFrom<Input>('bad', 'between', 'good', 'missing');
  // Generates long stretches of one state as well as short ones. Purely random input would rarely last long enough.
  const stretch = fc
    .tuple(fc.integer({ min: 1, max: 12 }), fc.integer({ min: 0, max: 9 }), input)
    .map(([count, wait, state]) => Array.from({ length: count }, (): [number, Input] => [wait, state]));
  const sequences = fc.array(stretch, { maxLength: 40, size: 'max' }).map((stretches) => stretches.flat());
  const waits = fc.integer({ min: 0, max: 20 });

  test('no sequence raises twice within forS + clearS, and events alternate', () => {
    fc.assert(
      fc.property(sequences, waits, waits, (sequence, forS, clearS) => {
        const events = play(sequence, [{ ...rule, forS, clearS }]);
        events.forEach(({ event }, i) => {
          expect(event.type).toBe(i % 2 ? 'clear' : 'raise');
        });
        const raises = events.filter(({ event }) => event.type === 'raise').map(({ at }) => at);
        raises.slice(1).forEach((at, i) => {
          expect(at - (raises[i] ?? 0)).toBeGreaterThanOrEqual(forS + clearS);
        });
      }),
      { numRuns: 500 },
    );
  });

  test('no state is kept for a healthy subject', () => {
    fc.assert(
      fc.property(sequences, (sequence) => {
        let memory: Memory = new Map();
        let end = 0;
        for (const [wait, state] of sequence) {
          end += wait * 1000;
          memory = evaluate(seen(state), [rule], memory, end).memory;
        }
        for (let s = 0; s <= 6; s++) memory = evaluate(seen('good'), [rule], memory, end + s * 1000).memory;
        expect(memory.size).toBe(0);
      }),
    );
  });
});
