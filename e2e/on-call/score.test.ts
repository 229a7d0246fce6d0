import { expect, test } from 'vitest';
import type { Entry } from './record';
import { score } from './score';

const OUTAGE = '[critical] OUTAGE: Reads work, but writes fail · lab · Node down';
const CLEAR = '[resolved] Reads and writes work · lab · Node down';
const span = (from: number, to: number) => ({ from: 1000 * from, to: 1000 * to });
const chat = (second: number, text: string): Entry => ({
  type: 'chat',
  at: 1000 * second,
  text: `DolphinDB Deck\n\n${text}`,
});
const badge = (second: number, badge: string): Entry => ({
  type: 'badge',
  at: 1000 * second,
  badge,
  why: '',
});
const failure = (from: number, to: number): Entry => ({
  type: 'client',
  access: 'writes',
  ok: false,
  ...span(from, to),
});
const scene = { type: 'scene', name: 's', causes: 1, ...span(0, 200), until: 900_000 } as const;
const event = { at: 20_000, id: 'a', event: 'raised', rule: 'node-down' };

const GOOD: Record<string, Entry[]> = {
  scene: [scene],
  truth: [failure(0, 200)],
  told: [chat(30, OUTAGE)],
  cleared: [chat(260, CLEAR)],
  red: [badge(10, 'critical')],
  green: [badge(220, 'healthy')],
  stored: [{ type: 'alert', ...event }],
  posted: [{ type: 'webhook', ...event }],
};
const missesWith = (change: typeof GOOD): string[] =>
  score(Object.values({ ...GOOD, ...change }).flat()).flatMap(({ misses }) => misses);

test.each<[string, typeof GOOD]>([
  ['a record within the targets', {}],
  ['two minutes for a probe', { scene: [{ ...scene, probeOnly: true }], told: [chat(120, OUTAGE)] }],
  ['ten minutes after flapping', { scene: [{ ...scene, flaps: true }], green: [badge(800, 'healthy')] }],
])('the scorer accepts %s', (_, change) => {
  expect(missesWith(change)).toEqual([]);
});

test.each<[string, typeof GOOD]>([
  ['failing writes reported: 61 s', { told: [chat(61, OUTAGE)] }],
  ['failing writes reported: never', { told: [chat(30, '[critical] lab · Node down')] }],
  [
    'failing writes reported: 90 s',
    { truth: [0, 15, 30, 45, 60].map((at) => failure(at, at + 12)), told: [chat(90, OUTAGE)] },
  ],
  ['critical messages about a sound cluster: 1', { truth: [] }],
  ['outage reported while clients were served', { truth: [{ type: 'degraded', ...span(0, 200) }] }],
  ['4 messages instead of 3', { told: [30, 60, 90].map((at) => chat(at, OUTAGE)) }],
  ['2 messages instead of 0', { scene: [{ ...scene, causes: 0 }] }],
  ['no message', { truth: [{ type: 'degraded', ...span(0, 200) }], told: [], cleared: [] }],
  ['no all-clear', { cleared: [] }],
  ['all-clear while writes fail', { cleared: [chat(100, CLEAR)] }],
  ['green badge while writes fail', { green: [badge(100, 'healthy')] }],
  ['badge green again: 121 s', { green: [badge(321, 'healthy')] }],
  ['badge green again: never', { green: [badge(220, 'healthy'), badge(300, 'warning')] }],
  ['the JSON webhook lacks raised node-down', { posted: [] }],
])('the scorer catches "%s"', (miss, change) => {
  expect(missesWith(change)).toContain(`s: ${miss}`);
});
