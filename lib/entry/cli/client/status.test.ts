import { expect, test } from 'vitest';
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
