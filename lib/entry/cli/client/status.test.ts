import { expect, test } from 'vitest';
import { publishedAnswers } from '@/lib/entry/api/answers';
import { down, healthWith, text } from '@/lib/testing/alerts/health';
import { answerLines } from './answer-lines';
import { reasonLines } from './status';

test.each([
  [undefined, '  down'],
  [4, '  … and 4 more'],
])('a reason with %s omitted messages ends in "%s"', (omitted, last) => {
  const title = { en: 'down', zh: 'down' };
  const reasons = [{ key: 'node-down', level: 'critical', title, messages: [title], omitted }];
  expect(
    reasonLines('demo', { reasons } as never)[0]
      ?.en.split('\n')
      .at(-1),
  ).toBe(last);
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
  expect(lines.join('\n')).toMatch(/c1 is down.*Not checked: Logs.*Next step/s);
  expect(lines.at(-1)).toMatch(/^ +deck run start --cluster demo .*--yes --wait$/);
  expect(reasonLines('demo', { reasons } as never)).toEqual([]);
});

test('a consequence of two incidents is printed once', () => {
  const answers = publishedAnswers(healthWith(down(2)).answers, 'demo');
  const incident = { ...answers.incidents[0], consequences: [text('No quorum.')] };
  const lines = answerLines('demo', { ...answers, incidents: [incident, incident] }, [], 'en');
  expect(lines.filter((line) => line.includes('No quorum.'))).toHaveLength(1);
});
