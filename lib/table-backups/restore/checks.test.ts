import { expect, test } from 'vitest';
import type { PartitionLevel } from '@/lib/protocols/dolphindb/partition-scheme';
import type { ManifestTable } from '@/lib/table-backups/restore-points/manifest';
import { defectFindings, dropFindings } from './defect-findings';
import { ownRightsFindings } from './own-rights';
import { schemeFinding } from './scheme-findings';
import { directoryFor, type Source } from './source';
import { type NodeDisk, spaceFindings } from './space';
import { requireRows } from './verify-rows';

const MB = 2 ** 20;
const disk = (n: number, free: number, host = `h${n}`): NodeDisk => ({
  alias: `n${n}`,
  host,
  freeBytes: free * MB,
  capacityBytes: 1000 * MB,
});
const tooSmall = (disks: NodeDisk[], copy?: Parameters<typeof spaceFindings>[3]) =>
  spaceFindings(
    disks,
    [{ copies: 2, groups: disks.map((each) => [each]) }],
    { bytes: 150 * MB, largestBytes: MB },
    copy,
  ).map(({ alias }) => alias);

test('each data node needs room for its own share and the reserve', () => {
  expect(tooSmall([disk(1, 900), disk(2, 900), disk(3, 171)])).toEqual([]);
  expect(tooSmall([disk(1, 900), disk(2, 900), disk(3, 169)])).toEqual(['n3']);
  expect(tooSmall([disk(1, 900), disk(2, 900), disk(3, 0)])).toEqual(['n3']);
});

test('nodes and the temporary copy on one disk share its free space', () => {
  expect(tooSmall([disk(1, 200), disk(2, 200, 'h1'), disk(3, 200)])).toEqual(['n1', 'n2']);
  const copy = { host: 'h1', freeBytes: 200 * MB, bytes: 150 * MB };
  expect(tooSmall([disk(1, 200), disk(2, 200), disk(3, 200)], copy)).toEqual(['n1']);
});

test('the temporary copy goes to the first disk with room', () => {
  const directories = [20, 500].map((freeBytes) => ({
    path: `/${freeBytes}`,
    disk: { freeBytes, reserveBytes: 5 },
  }));
  const chosen = [15, 16, 900].map((bytes) => directoryFor({ directories } as Source, bytes).path);
  expect(chosen).toEqual(['/20', '/500', '/500']);
});

test.each([
  ['2.00.16', true],
  ['3.00.2.6', true],
  ['3.00.2.7', false],
  ['3.00.3.2', true],
  ['3.00.4.2', true],
  ['3.00.4.3', false],
  ['3.00.5', false],
])('a drop under writers on %s needs confirmation: %s', (version, asks) => {
  expect(dropFindings(version).map(({ accept }) => accept)).toEqual(asks ? ['answer'] : []);
});

test('known defects are named by version, and never block a scheduled drill', () => {
  const [found] = defectFindings('2.00.9', [{ isDimension: true }]);
  expect(found?.message.en.match(/fixed in/g)).toHaveLength(3);
  expect(defectFindings('2.00.10.1', [])).toEqual([
    expect.not.objectContaining({ accept: expect.anything() }),
  ]);
  expect(defectFindings('3.00.1.4', [{ isDimension: true }])).toEqual([]);
});

const level = (
  type: string,
  entries: PartitionLevel['partitionSchema'],
  partitionColumnType = 4,
): PartitionLevel => ({
  type,
  partitionColumnType,
  partitionSchema: entries,
  size: entries.length,
});

test.each<[PartitionLevel, PartitionLevel | undefined, string | undefined]>([
  [level('HASH', ['20']), level('HASH', ['20']), undefined],
  [level('HASH', ['50']), level('HASH', ['20']), 'RESTORE-SCHEME'],
  [level('HASH', ['20'], 17), level('HASH', ['20']), 'RESTORE-SCHEME'],
  [level('RANGE', ['0', '5']), level('RANGE', ['0', '6']), 'RESTORE-SCHEME'],
  [level('LIST', [['A'], ['B', 'C']]), level('LIST', [['A', 'B'], ['C']]), 'RESTORE-SCHEME'],
  [level('VALUE', ['1', '2']), level('VALUE', ['1']), undefined],
  [level('VALUE', ['1']), level('VALUE', ['1', '2']), 'RESTORE-SCHEME-VALUES'],
  [level('VALUE', ['1']), undefined, undefined],
  [level('HASH', ['20']), undefined, 'RESTORE-SCHEME-UNKNOWN'],
])('the scheme %j and the backup’s %j give %s', (live, saved, rule) => {
  const table = { engine: 'OLAP', partitionedBy: [{ column: 'k', scheme: live.type }] } as ManifestTable;
  const database = { engine: 'OLAP', scheme: [live], owner: 'admin', replicated: false };
  expect(schemeFinding('dfs://a', database, table, saved && [saved])?.rule).toBe(rule);
});

test('an engine that drops duplicates may hold fewer rows, but not more, and no partition may be missing', () => {
  const check =
    (rule: 'exact' | 'at-most', rows?: number, unknown: string[] = []) =>
    () => {
      const partitions = new Map(
        rows === undefined ? [] : [['/1', { rows, version: 'v', isWritten: false, hasReplica: true }]],
      );
      requireRows({ database: 'dfs://a', name: 't' }, rule, new Map([['/1', 10]]), {
        partitions,
        unseen: { unknown, silent: [] },
      });
    };
  for (const rows of [0, 7, 10]) expect(check('at-most', rows)).not.toThrow();
  for (const failing of [check('at-most', 11), check('at-most'), check('exact', 7)])
    expect(failing).toThrow('RESTORE-ROWS');
  expect(check('exact', undefined, ['extra'])).toThrow('DATA-NODE-UNKNOWN');
});

test('the review names the permissions that Deck’s account lacks', () => {
  const grant = (right: string, ...objects: string[]) => ({ right, allowed: true, objects });
  const uses = [
    { database: 'dfs://new', replaces: [], drops: false },
    { database: 'dfs://a', owner: 'admin', replaces: ['t'], drops: true },
  ];
  const missing = (rights?: ReturnType<typeof grant>[]) =>
    ownRightsFindings({ name: 'deck', rights }, uses)[0]?.seen;
  expect(missing([])).toBe(
    'DB_OWNER dfs://new\nDBOBJ_CREATE dfs://a\nDBOBJ_DELETE dfs://a\nTABLE_READ dfs://a/t',
  );
  const enough = [grant('DB_OWNER', 'dfs://n*'), grant('DB_MANAGE'), grant('ACCESS_READ')];
  expect([missing(), missing(enough)]).toEqual([undefined, undefined]);
  expect(missing([...enough, { ...grant('TABLE_READ', 'dfs://a/t'), allowed: false }])).toBe(
    'TABLE_READ dfs://a/t',
  );
});
