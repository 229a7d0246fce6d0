import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { measureParts } from '@/lib/cluster/backup-files/measure';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { restrictedHost, whileClosed } from '@/lib/testing/restricted-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { listSet } from './listing';

const timeoutMs = 10_000;
const list = (conn: HostConnection, from: string) =>
  listSet({ conn, timeoutMs }, { hostId: 'h1', address: 'h1', from, to: '/new', skip: [] });

test('a disk error fails a listing or a measurement with its reason', async () => {
  const path = dirForTest('deck-listing-');
  const conn = restrictedHost({ find: `echo "find: './a': Input/output error" >&2; exit 1` });
  await expect(list(conn, path)).rejects.toThrow('Input/output error');
  await expect(measureParts({ conn }, [{ path }])).rejects.toThrow('Input/output error');
});

test('links into a closed directory are listed as unreadable, and loops do no harm', async () => {
  const root = dirForTest('deck-listing-');
  for (const dir of ['closed/lib', 'server/modules']) mkdirSync(`${root}/${dir}`, { recursive: true });
  writeFileSync(`${root}/server/modules/a.dos`, '');
  symlinkSync('.', `${root}/server/modules/loop`);
  for (const link of ['lib', 'modules/lib']) symlinkSync(`${root}/closed/lib`, `${root}/server/${link}`);
  await whileClosed(`${root}/closed`, async () => {
    const { entries, cut } = await list(restrictedHost(), `${root}/server`);
    expect(cut).toEqual([]);
    expect(entries.map(({ type, path }) => `${type} ${path}`).sort()).toEqual([
      'directory modules',
      'file modules/a.dos',
      'unreadable lib',
      'unreadable modules/lib',
    ]);
  });
});
