import { expect, test } from 'vitest';
import { deckChecks } from './deck';

const day = (count: number) => new Date(count * 86_400_000);
const MB = 1024 ** 2;

test.each([
  ['expires tomorrow', -89, -1, 1, ['ci (anna)']],
  ['serves a monthly script', -80, -30, 10, ['ci (anna)']],
  ['expired yesterday', -91, -2, -1, ['ci (anna)']],
  ['expired long ago', -100, -10, -10, []],
  ['has three weeks left', -69, 0, 21, []],
  ['is no longer used', -89, -40, 1, []],
  ['lasts a week and was just created', 0, 0, 7, []],
  ['lasts a week and has two days left', -5, 0, 2, ['ci (anna)']],
  ['was made for a short task that is over', -5, -5, 2, []],
])('a token that %s', (_, created, used, expires, subjects) => {
  const times = { createdAt: day(created), lastUsedAt: day(used), expiresAt: day(expires) };
  const found = deckChecks['token-expiring'].judgeDeck({
    now: 0,
    tokens: [{ name: 'ci', owner: 'anna', ...times }],
  });
  expect(found.map(({ subject }) => subject)).toEqual(subjects);
});

test.each([
  [2, 10, 'bad'],
  [3000, 2000, 'bad'],
  [550, 10, 'between'],
  [5000, 2000, 'good'],
])('%i MB free beside a database of %i MB is %s', (free, database, state) => {
  const disk = { free: free * MB, database: database * MB };
  expect(deckChecks['deck-disk-low'].judgeDeck({ disk })).toMatchObject([{ state }]);
});
