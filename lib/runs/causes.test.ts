import { expect, test } from 'vitest';
import { causesOf } from './causes';

const same = (en: string) => ({ en, zh: en });
const step = (n: number, how: string, line: string) => ({
  key: `s${n}`,
  host: `10.0.0.${n}`,
  title: same(`Start controller${n} on 10.0.0.${n}`),
  error: {
    code: 'START-LIBRARY-MISSING',
    text: same(`controller${n} on 10.0.0.${n} did not start: ${how}`),
    startCause: how.replace(/^[^.]*\. /, ''),
    seen: `2024-01-05 00:00:0${n}.1 ${line}`,
  },
});

test('steps share a cause if it differs only in node, host and time', () => {
  const causes = causesOf([
    step(1, 'its process exited. Missing: a.so.1.', 'controller1 failed'),
    step(2, 'it never appeared. Missing: a.so.1.', 'controller2 failed'),
    step(3, 'its process exited. Missing: a.so.2.', 'failed'),
    step(4, 'its process exited. Missing: a.so.1.', 'more'),
  ]);
  expect(causes.map(({ steps }) => steps.map(({ key }) => key))).toEqual([['s1', 's2', 's4'], ['s3']]);
  expect(causes[0]?.error.seen).toBe('2024-01-05 00:00:01.1 controller1 failed\n2024-01-05 00:00:04.1 more');
});

test('the run’s error replaces that of its own group only', () => {
  const steps = [step(1, 'gone. A.', 'x'), step(2, 'gone. A.', 'x'), step(3, 'gone. B.', 'x')];
  const ofRun = { ...steps[1].error, text: same(`${steps[1].error.text.en} Deck has started dn1 again.`) };
  expect(causesOf(steps, ofRun).map(({ error }) => error.text)).toEqual([ofRun.text, steps[2].error.text]);
});

test('a typed cause groups failed starts, whatever their messages say', () => {
  const steps = ['A.', 'A.', 'B.'].map((startCause, n) => ({
    ...step(n, '', ''),
    error: { code: 'START-EXITED', text: same(`Wording ${n}`), startCause },
  }));
  expect(causesOf(steps).map((cause) => cause.steps.length)).toEqual([2, 1]);
});
