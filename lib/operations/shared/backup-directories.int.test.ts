// @needs hosts=1

import { afterEach, expect, onTestFinished, test } from 'vitest';
import { localContext } from '@/lib/testing/local-host';
import { connectAs, onHost } from '@/lib/testing/ssh/sandbox';
import { provideBackupDirectories as action } from './backup-directories';

const args = { dirs: ['/opt/backup disk/ha'] };

async function signedIn(user: 'ddb' | 'ops') {
  const conn = await connectAs(0, user);
  onTestFinished(() => conn.close());
  return { ...localContext(), conn, connect: async () => conn };
}

afterEach(() => onHost(0, 'rm -rf "/opt/backup disk"'));

test('a directory that only root can create is given to the nodes’ user', async () => {
  const ctx = await signedIn('ddb');
  expect(await action.preflight(ctx, args)).toEqual([]);
  expect(await action.check(ctx, args)).toBe('needed');
  await action.apply(ctx, args);
  expect(await onHost(0, 'stat -c %U "/opt/backup disk/ha"')).toBe('ddb');
  expect(await action.check(ctx, args)).toBe('done');
});

test.each([
  ['without sudo', 'ops', 'true'],
  ['if it holds another user’s files', 'ddb', 'mkdir -p "/opt/backup disk/ha/other"'],
])('the run is blocked %s', async (_, user, command) => {
  await onHost(0, command);
  expect(await action.preflight(await signedIn(user), args)).toMatchObject([{ rule: 'PREFLIGHT-WRITE' }]);
});
