import { expect, test } from 'vitest';
import { nodeStatus } from '@/lib/testing/alerts/scene';
import { attentionOf } from './attention';
import { configFigure } from './figures';
import { configWords } from './words';

const text = (en: string) => ({ en, zh: en });
const entry = (key: string, level: string, nature: string, more = {}) => ({
  key,
  title: text(key),
  level,
  nature,
  ...more,
});
const health = (current: string, entries = [], incidents = [], kind = 'none') => ({
  current,
  entries,
  answers: { incidents, effect: { kind, headline: text('effect') } },
  figures: { backup: { last: text('None'), verdict: 'no-policy' }, config: { restarts: 0, drift: 0 } },
});
const risk = entry('risk', 'critical', 'risk');
const hostDown = { level: 'warning', title: text('host') };

test.each([
  [
    'an incident, not what it explains',
    health('warning', [entry('node', 'critical', 'broken', { incident: 'h' }), risk], [hostDown]),
    'host',
  ],
  [
    'a fault that is worse than the incident',
    health('critical', [entry('licence', 'critical', 'broken')], [hostDown]),
    'licence',
  ],
  ['the effect, if nothing explains it', health('critical', [risk], [], 'outage'), 'effect'],
  ['the check that cannot tell', health('unknown', [risk, entry('replicas', 'unknown', 'risk')]), 'replicas'],
  [
    'the worst risk of a healthy cluster',
    health('healthy', [entry('old', 'critical', 'past'), risk]),
    'risk',
  ],
  ['never an accepted risk', health('healthy', [{ ...risk, accepted: {} }]), undefined],
])('the cause is %s', (_, given, cause) => {
  expect(attentionOf(given, []).cause?.en).toBe(cause);
});

test('a missing backup has no time, and the fullest disk names its node', () => {
  const nodes = [50, 25].map((diskFreeSpace, at) =>
    nodeStatus(`d${at}`, { figures: { diskCapacity: 100, diskFreeSpace } }),
  );
  const { backup, disk } = attentionOf(health('healthy'), nodes);
  expect(backup).toEqual({ missing: text('None'), verdict: 'no-policy' });
  expect(disk).toEqual({ alias: 'd1', share: 0.75 });
});

test('only a complete comparison says that there is no drift', () => {
  const words = (drift, problems = [], restartMarks = []) =>
    configWords(configFigure({ restartMarks, drift }, { problems })).map((each) => each.text.en);
  expect(words([])).toEqual(['no drift']);
  expect(words(undefined)).toEqual(['not checked']);
  expect(words([], [text('unreadable')])).toEqual(['not checked']);
  expect(words(['a'], [text('unreadable')], [{}, {}])).toEqual(['2 nodes to restart', 'drift (1)']);
});
