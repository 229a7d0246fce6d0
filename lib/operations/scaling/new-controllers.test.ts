import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { pathsOf } from '@/lib/cluster/installations/paths';
import * as controllers from '@/lib/cluster/installations/sessions/controllers';
import * as newControllers from '@/lib/protocols/dolphindb/new-controllers';
import { atOnce } from '@/lib/testing/at-once';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { ledArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { compareContents, noteOf } from './compare-contents';
import * as contents from './contents';
import { inheritFiles } from './inherit-files';
import { rebuildMetadata } from './rebuild-metadata';
import { copiesOf } from './saved-config';

afterEach(() => vi.restoreAllMocks());

const database = { database: 'dfs://a', chunks: 2, identity: 'x' };
const before = {
  users: ['bob'],
  jobs: [{ id: 'daily', lasts: true }],
  databases: [database],
  tables: [{ name: 'dfs://a/t', rows: 5 }],
};

function noted() {
  const at = { dir: dirForTest('deck-contents-') };
  put(noteOf(copiesOf(at, 'r1')), JSON.stringify(before));
  return { ...ledArgs('dn1'), at };
}

test.each([
  ['user bob', { users: [] }],
  ['scheduled job daily', { jobs: [] }],
  ['dfs://a: 0 of 2 chunks', { databases: [] }],
  ['dfs://a: 1 of 2 chunks', { databases: [{ ...database, chunks: 1 }] }],
  ['dfs://a: other chunks', { databases: [{ ...database, identity: 'y' }] }],
  ['table dfs://a/t', { tables: [] }],
  ['dfs://a/t: 4 of 5 rows', { tables: [{ name: 'dfs://a/t', rows: 4 }] }],
])('a change of controllers fails if something is missing afterwards: %s', async (seen, loss) => {
  vi.spyOn(contents, 'contentsNow').mockResolvedValue({ ...before, ...loss });
  await expect(compareContents.apply(atOnce(), noted())).rejects.toMatchObject({
    code: 'SETUP-HA-MISSING',
    detail: { seen },
  });
});

test('rows and users that were added since do not fail it', async () => {
  const more = { users: ['bob', 'eve'], tables: [{ name: 'dfs://a/t', rows: 6 }] };
  vi.spyOn(contents, 'contentsNow').mockResolvedValue({ ...before, ...more });
  expect(await outcome(compareContents.apply(atOnce(), noted()))).toBe('done');
});

test('the rebuild of the metadata goes no further while the data nodes have not loaded theirs', async () => {
  vi.spyOn(controllers, 'onLeaderInRun').mockImplementation((_ctx, _id, _all, work) => work({}, {}));
  vi.spyOn(newControllers, 'restoreMetadata').mockResolvedValue('early');
  const report = vi.spyOn(newControllers, 'reportChunks').mockResolvedValue();
  expect(await outcome(rebuildMetadata.apply(atOnce(), noted()))).toBe('SETUP-HA-EARLY');
  expect(report).not.toHaveBeenCalled();
});

test('the scheduled jobs that a new controller inherits are read back', async () => {
  const dir = dirForTest('deck-inherit-');
  const args = {
    from: nodeOf('c1', 'controller', dir),
    to: nodeOf('c2', 'controller', dir),
    part: 'sysmgmt',
  };
  const fileOf = (alias: string): string => `${pathsOf({ dir }).data}/${alias}/sysmgmt/jobEditlog.meta`;
  put(fileOf('c1'), 'jobs');
  const faulty = localContext();
  faulty.conn.writeFile = async (path) => put(path, 'jo');
  expect(await outcome(inheritFiles.apply(faulty, args))).toBe('SETUP-HA-COPY');
  await inheritFiles.apply(localContext(), args);
  expect(readFileSync(fileOf('c2'), 'utf8')).toBe('jobs');
});
