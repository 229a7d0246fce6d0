import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { localContext } from '@/lib/testing/local-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { type BackupStore, setBackupStore } from './backup-store';
import { discoverBackups } from './discover-backups';

test('backups taken before the hosts changed are listed, with their unreachable parts marked as missing', async () => {
  const base = dirForTest('deck-recall-');
  const at = (host: string, name: string) => ({ hostId: host, address: host, dir: join(base, host, name) });
  const first = at('a', 'ddb_1');
  const left = at('a', 'ddb_2');
  const added = at('b', 'ddb_2');
  const gone = at('c', 'ddb_1');
  const backUp = (id: string, all: (typeof first)[], more = {}) => {
    for (const { address: host, dir } of all) {
      const manifest = { form: 1, id, clusterId: 'c1', clusterName: 'demo', host, dir, items: [], ...more };
      const taken = { at: '2026-01-01T00:00:00.000Z', consistency: 'stopped', version: '2.00.11.3' };
      mkdirSync(`${dir}/.deck/backups/${id}`, { recursive: true });
      writeFileSync(`${dir}/.deck/backups/${id}/manifest.json`, JSON.stringify({ ...manifest, ...taken }));
    }
  };
  backUp('spread', [first, left]);
  backUp('shrunk', [first, added, gone], {
    peers: [first, added, gone].map(({ address, dir }) => ({ host: address, dir })),
  });
  backUp('foreign', [left], { clusterId: 'c2' });
  symlinkSync(first.dir, join(base, 'a/current'));
  const listed: Record<string, unknown> = {};
  const record: BackupStore['record'] = async ({ id, places }) => {
    listed[id] = places.map(({ dir, missing }) => [dir, missing]);
  };
  setBackupStore({ isRecorded: async () => false, record } as unknown as BackupStore);
  await discoverBackups.apply(localContext(), { clusterId: 'c1', installations: [first, added] });
  expect(listed).toEqual({
    spread: [first, left].map(({ dir }) => [dir, undefined]),
    shrunk: [first, added].map(({ dir }) => [dir, ['c']]),
  });
});
