import { expect, test, vi } from 'vitest';
import * as changes from '@/lib/platform/db/changes/announce';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { setTrouble } from './directories';

withDatabase();

test('open pages hear when a directory fails and recovers, but not of each look at it', async () => {
  const announce = vi.spyOn(changes, 'announce');
  const at = { hostId: 'h1', directory: '/backup' };
  const trouble = { ...at, address: 'spare', state: 'unreachable' } as const;
  for (const seen of [undefined, trouble, trouble, undefined, undefined]) await setTrouble(at, seen);
  expect(announce.mock.calls).toEqual([[['backups']], [['backups']]]);
});
