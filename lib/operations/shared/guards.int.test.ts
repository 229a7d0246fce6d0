// @needs hosts=0
import { mkdirSync, symlinkSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import * as registered from '@/lib/cluster/records/sources';
import * as files from '@/lib/cluster/revisions/read-files';
import * as backups from '@/lib/operations/metadata-backup/backup-store';
import * as setups from '@/lib/operations/scaling/setup-store';
import { put } from '@/lib/testing/local-cluster';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { licenceContent, wireSources } from './sources';
import { requireStillStaged } from './still-staged';
import { usedDirectories } from './used-directories';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

test('a licence that is no longer stored is reported', async () => {
  expect(await outcome(licenceContent('gone'))).toBe('NOT-FOUND');
});

test('a package that is no longer stored is reported', async () => {
  const set = vi.spyOn(registered, 'setSources').mockReturnValue();
  vi.spyOn(setups, 'setSetupStore').mockReturnValue();
  vi.spyOn(backups, 'setBackupStore').mockReturnValue();
  wireSources();
  expect(await outcome(set.mock.calls[0][0].packageFile('gone'))).toBe('PACKAGE-GONE');
});

test.each([
  [undefined, 'done'],
  ['/staged', 'UPGRADE-NOT-STAGED'],
])('if the missing path is %s, the check before a stop ends with %s', async (path, code) => {
  expect(await outcome(requireStillStaged(localContext(), { hostId: 'h1' }, async () => path))).toBe(code);
});

const question = (rule: string, words: string) => [
  { rule, accept: 'answer', message: { en: expect.stringContaining(words) } },
];

test.each([
  ['is empty', []],
  ['holds files', question('DEPLOY-DATA-EXISTS', 'already holds files')],
  ['cannot be searched', question('DEPLOY-DATA-EXISTS', 'could not tell')],
  ['is not writable', question('V-PTH-15', 'cannot write')],
])('the review of a new data directory that %s', async (state, expected) => {
  const root = dirForTest('deck-used-');
  const dir = `${root}/volume`;
  mkdirSync(dir);
  if (state === 'holds files') put(`${dir}/rows`, 'rows');
  if (state === 'cannot be searched') symlinkSync(dir, `${dir}/loop`);
  const conn = localHost();
  // File modes do not stop root.
  const exec = (command, options) =>
    conn.exec(state === 'is not writable' ? command.replaceAll('[ -w ', '[ ! -e ') : command, options);
  vi.spyOn(files, 'onHost').mockImplementation((_, work) => work({ ...conn, exec }));
  const node = { ...nodeArgs('d1'), dir: `${root}/ddb` };
  const spec = {
    nodes: [{ ...node, host: node.address, settings: {} }],
    nodeSettings: [{ name: 'volumes', value: dir }],
    controllerSettings: {},
  };
  expect(await usedDirectories({ id: 'c1', spec }, [node])).toMatchObject(expected);
});
