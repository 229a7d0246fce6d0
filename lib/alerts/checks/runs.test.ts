import { expect, test } from 'vitest';
import { checks } from './list';

const paused = (why?: object) =>
  checks['run-failed'].judge({
    facts: { lastRun: { title: { en: 'Restart', zh: '重启' }, status: 'paused', at: 0, why } },
    state: { unfinished: [], nodes: [] },
  });

test('a run that Deck paused raises an alert, and one that a user paused does not', () => {
  expect(paused({ en: 'New work.', zh: '新业务。' })).toMatchObject([
    { state: 'bad', names: ['Restart: paused. New work.'] },
  ]);
  expect(paused()).toMatchObject([{ state: 'good' }]);
});
