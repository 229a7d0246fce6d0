import { expect, test } from 'vitest';
import { syslogFrame } from './format';

const entry = {
  id: 1,
  at: new Date(0),
  userId: null,
  userName: 'anna',
  address: null,
  action: 'user.delete',
  objectType: 'user',
  objectId: 'u1',
  objectName: 'olga',
  outcome: 'ok',
};

test('a message has the note, even if its details are shortened', () => {
  const frame = syslogFrame({ ...entry, details: { script: 'x'.repeat(10_000), note: 'CHG-7' } }, 'line');
  expect(JSON.parse(frame.slice(frame.indexOf('{')))).toMatchObject({
    summary: 'Delete user olga',
    note: 'CHG-7',
    truncated: true,
  });
});
