import { expect, test } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import { chunksGone, dataUnchecked, editsUndone, structureUnchecked } from '@/lib/safety/rewind/findings';
import { dataLossOf } from './rollback-evidence';

const text = { en: '', zh: '' };
const differences = [{ subject: 'dfs://a', detail: 'changed' }];

test('a rollback loses no data only if nothing in its review doubts that', () => {
  expect(dataLossOf('asked', [finding.info('ROLLBACK-NEW-DATA', text), editsUndone(differences)])).toBe(
    'none',
  );
  expect(dataLossOf('none', [finding.error('ROLLBACK-NEW-DATA', text)])).toBe('certain');
  expect(dataLossOf('written', [])).toBe('possible');
  for (const doubt of [
    chunksGone(differences),
    dataUnchecked({ backupId: 'b' } as never, differences, []),
    structureUnchecked(differences),
  ])
    expect(dataLossOf('none', [doubt])).toBe('possible');
});
