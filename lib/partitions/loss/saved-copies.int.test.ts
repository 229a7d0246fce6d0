// @needs hosts=0
import { rmSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, test, vi } from 'vitest';
import { replacedName, stagingName } from '@/lib/core/names/restore-names';
import { wayBack } from '@/lib/partitions/drop/way-back';
import { db } from '@/lib/platform/db/client';
import { recordCopy, summaryOf } from '@/lib/table-backups/offsite-storage/copies';
import { replacePartitions } from '@/lib/table-backups/restore/partitions';
import { localHost } from '@/lib/testing/local-host';
import { writePoint } from '@/lib/testing/restore-point-files';
import { newCluster } from '@/lib/testing/runs/database';
import { planOf } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';

vi.mock('@/lib/inventory/hosts/check-hosts', () => ({
  withHost: (_: string, work: (conn: object) => unknown) => work(localHost()),
}));
vi.mock('@/lib/table-backups/restore-points/dropped-chunks', () => ({
  chunksDroppedBy: async () => new Set(['live']),
}));

const database = 'dfs://a';
const PARTITION = '/20190101';
let clusterId: string;
let runId: string;

withDatabase();
beforeEach(async () => {
  await db().cluster.deleteMany();
  await db().offsiteTarget.deleteMany();
  clusterId = await newCluster();
  const tables = [{ table: 't', index: 'i', chunks: [{ id: 'live', partition: PARTITION, version: 2 }] }];
  const steps = [
    { key: 'drop', action: 'drop-partitions', args: { database, before: '2019-02-01', tables } },
  ];
  const run = { kind: 'drop-partitions', status: 'succeeded', endedAt: new Date('2020-01-20') };
  const data = { ...run, clusterId, plan: planOf({ steps }), requestedBy: 'anna' };
  runId = (await db().run.create({ data })).id;
});

/** Stores a restore point with one partition. By default, that is the dropped chunk in its last version. */
async function backUp(day: number, { name = 't', ...change } = {}, row = {}) {
  const { dir, manifest, pointId: id } = writePoint(dirForTest('deck-saved-'), day, {}, 'p1', [database]);
  const partition = {
    path: PARTITION,
    chunkPath: '',
    chunkId: 'live',
    version: 2,
    rows: 1,
    bytes: 1,
    ...change,
  };
  const table = { name, engine: 'OLAP', columns: [], partitionedBy: [], sortColumns: [] };
  manifest.databases[0].tables = [{ ...table, partitions: [partition] }];
  manifest.cluster.id = clusterId;
  const described = { manifest, manifestText: Buffer.from(JSON.stringify(manifest)) };
  writeFileSync(`${dir}/manifest.json`, described.manifestText);
  const place = { id, clusterId, hostId: 'h1', nodeAlias: 'n', path: dir, newBytes: 1, createdBy: 'anna' };
  await db().restorePoint.create({ data: { ...summaryOf(described), ...place, ...row } });
  return { id, dir, described, offer: { pointId: id, database, table: 't', partitions: [PARTITION] } };
}

const other = { path: '/20190102', chunkId: 'other' };
const saying = (words: string | RegExp) => ({ en: expect.stringMatching(words) });

test.each([
  ['was restored from it, and has a new chunk', 1, { chunkId: 'earlier' }],
  ['was written after it', 1, { version: 1 }],
  ['was restored and backed up after the drop', 25, { chunkId: 'later' }],
])('a restore point is offered as possibly older if the partition %s', async (_, day, change) => {
  const { id, offer } = await backUp(day, change);
  expect(await wayBack(runId)).toMatchObject({
    text: saying(`^Restore point ${id} has a copy .* may be older and lack later changes.$`),
    restores: [],
    older: [offer],
    notHeld: [{ table: 't', partitions: [PARTITION] }],
  });
});

const node = nodeArgs('n', 'datanode');
const names = { staging: stagingName('t', 'abcdef12'), replaced: replacedName('t', '2020-02-01T00:00:00Z') };

test.each([
  ['its partitions', 't', 0],
  ['its partitions into another table', 'copy', 1],
  ['the whole table', 't', 0],
  ['the whole table under another name', 'copy', 1],
])('after a restore of %s, the drop says whether they are back', async (what, name, offers) => {
  const { id } = await backUp(1);
  const point = { id, hostId: 'h1', address: 'h1', path: '/b', manifestSha256: '' };
  const source = { node, workspace: '/deck-restore-abcdef12', point, database };
  const partitions = { ...source, ...names, table: 't', partitions: [PARTITION], target: { database, name } };
  const steps = what.includes('partitions')
    ? [{ key: 'replace', action: replacePartitions.name, args: partitions }]
    : [
        {
          key: 'load',
          action: 'restore-tables',
          args: { ...source, target: database, tables: [{ name: 't', ...names }] },
        },
        {
          key: 'swap',
          action: 'swap-restored-tables',
          args: { node, target: database, tables: [{ name, ...names }] },
        },
      ];
  const run = { kind: 'table-restore', status: 'succeeded', endedAt: new Date(), requestedBy: 'anna' };
  await db().run.create({ data: { ...run, clusterId, plan: planOf({ steps }) } });
  const back = await wayBack(runId);
  expect(back?.restores).toHaveLength(offers);
  expect(back?.text).toMatchObject(saying(offers ? /^Restore point/ : /^Deck has since restored 1 .*\)\.$/));
});

test('an exact copy comes before a newer restore point that only lists the partition', async () => {
  const { offer } = await backUp(1);
  await backUp(2, { chunkId: 'another' });
  expect(await wayBack(runId)).toMatchObject({ restores: [offer], older: [], notHeld: [] });
});

test('after a metadata restore, the same version may stand for older rows', async () => {
  const { offer } = await backUp(1);
  const run = { kind: 'restore', status: 'succeeded', endedAt: new Date('2020-01-10') };
  await db().run.create({ data: { ...run, clusterId, plan: {}, requestedBy: 'anna' } });
  expect(await wayBack(runId)).toMatchObject({ restores: [], older: [offer] });
});

test('data is gone only when none of many restore points lists it', async () => {
  for (const day of [2, 3, 4, 5, 6]) await backUp(day, other);
  expect((await wayBack(runId))?.text).toMatchObject(saying('that data is gone'));
  const { offer } = await backUp(1, { chunkId: 'earlier' });
  expect((await wayBack(runId))?.older).toEqual([offer]);
});

test('a renamed table is found by its chunk', async () => {
  const { id } = await backUp(1, { name: 'former' });
  expect(await wayBack(runId)).toMatchObject({ text: saying(`${id} has the table as former`), older: [] });
});

test.each(['damaged', 'unreadable', 'only off site'])(
  'a backup that is %s may have the data',
  async (how) => {
    const damaged = { status: 'damaged', damage: { at: 0, files: ['data/'], databases: null, seen: '' } };
    const { id, dir, described } = await backUp(1, {}, how === 'damaged' ? damaged : {});
    await backUp(2, other);
    if (how === 'unreadable') rmSync(dir, { recursive: true });
    if (how === 'only off site') {
      await db().offsiteTarget.create({ data: { id: 'v', name: 'v', location: {} } });
      await recordCopy(db(), 'v', described, null);
      await db().restorePoint.delete({ where: { id } });
    }
    expect(await wayBack(runId)).toMatchObject({
      text: saying(`^Deck found no restore point .* may be in ${id},`),
      restores: [],
      older: [],
    });
  },
);
