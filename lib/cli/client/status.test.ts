import { expect, test } from 'vitest';
import { publishedAnswers } from '@/lib/api/answers';
import { down, healthWith, text } from '@/lib/testing/alerts/health';
import { answerLines } from './answer-lines';
import { reasonLines } from './status';

const printed = (reasons) =>
  reasonLines([{ name: 'demo', health: { reasons } as never }]).flatMap(({ en }) => en.split('\n'));

test('faults, risks and earlier events stand apart, and a message is followed by what it refers to', () => {
  const reason = (key, nature, level, more = {}) => ({
    key,
    nature,
    level,
    title: text(key),
    messages: [],
    seen: [],
    ...more,
  });
  const paths = {
    messages: [text('See the listed paths.'), text('See the listed paths.')],
    seen: ['/a\n/b', '/c'],
  };
  expect(
    printed([
      reason('start', 'risk', 'critical'),
      reason('log', 'past', 'warning'),
      reason('disk', 'broken', 'warning', paths),
    ]).join('\n'),
  ).toBe(`
Broken now (1)
demo [Warning] disk (disk)
  See the listed paths.
    /a
    /b
  See the listed paths.
    /c

Risks (1, 1 critical)
demo [Critical] start (start)

Earlier events (1)
demo [Warning] log (log)`);
});

test.each([
  [undefined, '  down'],
  [4, '  … and 4 more'],
])('a reason with %s omitted messages ends in "%s"', (omitted, last) => {
  const title = { en: 'down', zh: 'down' };
  const reasons = [
    { key: 'node-down', nature: 'broken', level: 'critical', title, messages: [title], seen: [''], omitted },
  ];
  expect(printed(reasons).at(-1)).toBe(last);
});

test('the answers say what works, why not, and end with a command', () => {
  const answers = publishedAnswers(healthWith(down(2)).answers, 'demo');
  const reasons = [
    {
      key: 'not-checked:logs',
      level: 'unknown' as const,
      title: text('Logs'),
      messages: [],
      incident: 'node-down',
    },
  ];
  const lines = answerLines('demo', answers, reasons, 'en');
  expect(lines[0]).toBe('demo: Reads and writes work.');
  expect(answerLines('demo', answers, reasons, 'en', 'production')[0]).toMatch(/^demo \[PRODUCTION\]: /);
  expect(lines.join('\n')).toMatch(/c1 is down.*Not checked: Logs.*Next step/s);
  expect(lines.at(-1)).toMatch(/^ +deck start demo c1\b/);
  expect(printed(reasons)).toEqual([]);
});

test('a consequence of two incidents is printed once', () => {
  const answers = publishedAnswers(healthWith(down(2)).answers, 'demo');
  const incident = { ...answers.incidents[0], consequences: [text('No quorum.')] };
  const lines = answerLines('demo', { ...answers, incidents: [incident, incident] }, [], 'en');
  expect(lines.filter((line) => line.includes('No quorum.'))).toHaveLength(1);
});
