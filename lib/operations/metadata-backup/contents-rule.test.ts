import { utimesSync } from 'node:fs';
import { beforeEach, expect, test } from 'vitest';
import { entriesNow } from '@/lib/cluster/backup-files/files';
import { type BackupItem, META_FILES } from '@/lib/cluster/backup-files/manifest';
import { forbids } from '@/lib/core/findings/finding';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { contentFindings } from './contents-rule';

const TAKEN = 2000;
let base: string;
beforeEach(() => {
  base = dirForTest('deck-contents-');
  plant('backup/manifest.json', TAKEN);
});

function plant(file: string, time = TAKEN + 1): void {
  put(`${base}/${file}`, 'x');
  utimesSync(`${base}/${file}`, time, time);
}
const part = (kind: BackupItem['kind'], dir: string, more: Partial<BackupItem> = {}): BackupItem => ({
  key: `a.${kind}`,
  kind,
  alias: 'a',
  path: `${base}/${dir}`,
  ...more,
});

/** Backs up these parts, and returns the function that judges the backup later. */
async function taken(...parts: BackupItem[]) {
  const items = await Promise.all(
    parts.map(async (item) => {
      const entries = await entriesNow(localContext(), item);
      return { ...item, present: entries !== undefined, entries: entries ?? [] };
    }),
  );
  return async (now: BackupItem[] | undefined, hadDatabases?: boolean): Promise<string[]> => {
    const evidence = { place: `${base}/backup`, items, all: items, now, hadDatabases };
    return (await contentFindings(localContext(), evidence)).map((each) =>
      forbids(each) ? 'refused' : 'hazard',
    );
  };
}

test.each(['dfsMeta', 'chunkMeta'] as const)(
  'an empty %s is refused only with proof that the node had files',
  async (kind) => {
    const judge = await taken(part(kind, 'guessed'));
    expect(await judge([], true)).toEqual(['refused']);
    expect(await judge([part(kind, 'guessed')], false)).toEqual([]);
    expect(await judge(undefined)).toEqual(['hazard']);
    expect(await judge([part(kind, 'guessed', { required: true })])).toEqual(['hazard']);
    plant('real/log');
    expect(await judge([part(kind, 'real')])).toEqual(['hazard']);
    plant('real/log', TAKEN - 1);
    expect(await judge([part(kind, 'real')])).toEqual(['refused']);
  },
);

test('files that were first written after the backup are no doubt, unless the restore would leave them', async () => {
  const judge = await taken(part('dfsMeta', 'data', { only: META_FILES }));
  const now = [part('dfsMeta', 'data', { only: META_FILES, loose: true })];
  plant('data/DFSMetaEditLog.0');
  expect(await judge(now, false)).toEqual(['hazard']);
  plant('data/DFSMetaLog.0');
  expect(await judge(now, false)).toEqual([]);
});

test('a Raft controller that has run needs its Raft files, but no DFS files', async () => {
  plant('sysmgmt/acl');
  const parts = [part('raft', 'raft'), part('dfsMeta', 'dfsMeta'), part('sysmgmt', 'sysmgmt')];
  expect(await (await taken(...parts))(parts, true)).toEqual(['refused']);
  plant('raft/raftWAL1');
  expect(await (await taken(...parts))(parts, true)).toEqual([]);
});

test('a backup with files is sound after their loss, and doubtful if the node uses others', async () => {
  plant('old/log');
  const judge = await taken(part('chunkMeta', 'old'));
  expect(await judge([part('chunkMeta', 'new', { required: true })], true)).toEqual([]);
  plant('new/log');
  expect(await judge([part('chunkMeta', 'new')], true)).toEqual(['hazard']);
});
