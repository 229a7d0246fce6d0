import { expect, test } from 'vitest';
import { report } from './report';

function idOf({ key = 'AlertChannel 1', words = 'Address', later = 'b', form = undefined }): string {
  const merge = { changes: [], notes: [], restored: {}, replaced: {} };
  const label = { en: words, zh: words };
  const difference = { name: 'url', field: { label, form }, backup: 'a', later, value: 'a' };
  report(merge, { key, title: label, path: '' }, [{ ...difference, needsConfirmation: true }]);
  return merge.changes[0].id;
}

test('a change’s id depends on its setting and values, not on its wording', () => {
  expect(idOf({ words: 'URL' })).toBe(idOf({}));
  expect(idOf({ key: 'AlertChannel 2' })).not.toBe(idOf({}));
  expect(idOf({ later: 'c' })).not.toBe(idOf({}));
});

test('a secret is no part of the id', () => {
  expect(idOf({ form: 'secret', later: 'c' })).toBe(idOf({ form: 'secret' }));
});
