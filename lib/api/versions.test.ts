import { expect, test } from 'vitest';
import { versionOf } from '@/lib/core/changes/versions';
import { saveIfCurrent } from './versions';

function stored(value) {
  const row = { value };
  const request = { audit: 'user.update', replaces: async () => row.value };
  const save = (read, work) =>
    saveIfCurrent(request, { input: {}, actor: {}, version: versionOf(read) }, work);
  return { row, save };
}

test('of two simultaneous saves of one version, only the first is made', async () => {
  const { row, save } = stored('a');
  const ended = await Promise.allSettled(['b', 'c'].map((next) => save('a', async () => (row.value = next))));
  expect(ended).toMatchObject([{ value: { saved: 'b' } }, { reason: { code: 'SAVE-OUTDATED' } }]);
  expect(row.value).toBe('b');
});

test('a save that fails halfway says what it has left, so that the form does not conflict with itself', async () => {
  const { row, save } = stored('a');
  const halfway = async () => {
    row.value = 'b';
    throw new Error('wrong passphrase');
  };
  await expect(save('a', halfway)).rejects.toMatchObject({ message: 'wrong passphrase', saved: 'b' });
});

test('a version depends on the values, but not on the order of their fields', () => {
  expect(versionOf({ a: 1, b: { c: [1, 2], d: undefined } })).toBe(versionOf({ b: { c: [1, 2] }, a: 1 }));
  expect(versionOf({ c: [1, 2] })).not.toBe(versionOf({ c: [2, 1] }));
});
