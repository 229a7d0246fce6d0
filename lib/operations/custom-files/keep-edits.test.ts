// @needs unzip
import {
  createWriteStream,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { beforeEach, expect, test } from 'vitest';
// @ts-expect-error yazl has no types
import yazl from 'yazl';
import { setSources } from '@/lib/cluster/records/sources';
import { sha256 } from '@/lib/core/hashes/sha256';
import { replacePrograms } from '@/lib/operations/upgrade/actions/replace-programs';
import { restoreBinaries } from '@/lib/operations/upgrade/actions/restore-binaries';
import { unpackNew } from '@/lib/operations/upgrade/actions/unpack-new';
import { localContext } from '@/lib/testing/local-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { applyEdits, saveEdits } from './keep-edits';
import { mergeEdit } from './merge-edit';

const OLD = {
  dolphindb: 'old binary',
  'dolphindb.dos': 'v1\na\nb\nc\n',
  'modules/ops.dos': 'ops 1\n',
  'modules/ta.dos': 'ta 1\n',
  'marketHoliday/X.csv': 'date\n2025.01.01\n2025.05.01\n',
};
const NEW = {
  dolphindb: 'new binary',
  'dolphindb.dos': 'v2\na\nb\nc\n',
  'modules/ops.dos': 'ops 2\n',
  'modules/ta.dos': 'ta 2\n',
  'modules/alpha.dos': 'bundled alpha\n',
  'marketHoliday/X.csv': 'date\n2025.01.01\n2025.05.01\n2026.01.01\n',
};
const EDITS = {
  'dolphindb.dos': 'v1\na\nb\nc\ndef mine(){}\n',
  'modules/ta.dos': 'my ta\n',
  'modules/alpha.dos': 'my alpha\n',
  'marketHoliday/X.csv': 'date\n2025.01.01\n2025.10.08\n',
};
let dir: string;
const at = (name: string) => join(dir, name);
const text = (name: string) => readFileSync(at(`server/${name}`), 'utf8');
const owner = { clusterId: 'c1', clusterName: 'demo' };
const ctx = () => localContext();

function write(files: Record<string, string>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(at(`server/${name}`)), { recursive: true });
    writeFileSync(at(`server/${name}`), content);
  }
}

async function zip(path: string, files: Record<string, string>): Promise<void> {
  const made = new yazl.ZipFile();
  for (const [name, content] of Object.entries(files)) made.addBuffer(Buffer.from(content), `server/${name}`);
  made.end();
  await pipeline(made.outputStream, createWriteStream(path));
}

const args = () => ({
  ...owner,
  dir,
  zip: at('.deck/new.zip'),
  package: { id: 'p2', fileName: 'new.zip', version: '2', variant: '' },
});

async function upgrade(packageId?: string): Promise<void> {
  await unpackNew.apply(ctx(), args());
  await saveEdits.apply(ctx(), { dir, from: '1', to: '2', dirs: [dir], packageId });
  await replacePrograms.apply(ctx(), args());
  expect(await replacePrograms.check?.(ctx(), args())).toBe('done');
}

beforeEach(async () => {
  dir = join(dirForTest('deck-edits-'), "it's");
  write({ ...OLD, ...EDITS });
  mkdirSync(at('.deck'));
  const installed = {
    fileName: 'old.zip',
    version: '1',
    variant: '',
    sha256: '',
    binarySha256: sha256(OLD.dolphindb),
  };
  writeFileSync(
    at('.deck.json'),
    JSON.stringify({ cluster: { id: 'c1', name: 'demo' }, package: installed }),
  );
  await zip(at('.deck/new.zip'), NEW);
  await zip(at('dolphindb.zip'), OLD);
});

test.each(['on the host', 'in Deck'])('an upgrade keeps edits, with the old package %s', async (where) => {
  const path = at('upload');
  if (where === 'in Deck') renameSync(at('dolphindb.zip'), path);
  const packageFile = async () => ({ path, sizeBytes: 1, sha256: sha256(readFileSync(path)) });
  setSources({ packageFile } as never);
  await upgrade('p1');
  expect(Object.keys(NEW).map(text)).toEqual([
    'new binary',
    'v2\na\nb\nc\ndef mine(){}\n',
    'ops 2\n',
    'my ta\n',
    'my alpha\n',
    'date\n2025.01.01\n2025.10.08\n2026.01.01\n',
  ]);
});

test('retrying a replacement that was interrupted after the merge does not apply edits twice', async () => {
  write({ 'dolphindb.dos': 'v1\na\nb\nmine\nc\n' });
  const marker = readFileSync(at('.deck.json'));
  await upgrade();
  writeFileSync(at('.deck.json'), marker);
  await replacePrograms.apply(ctx(), args());
  expect(text('dolphindb.dos')).toBe('v2\na\nb\nmine\nc\n');
});

test('a second upgrade keeps edits even when nothing is unpacked first, as with upgrade.sh in online mode', async () => {
  await upgrade();
  const second = { dir, from: '2', to: '3', dirs: [dir] };
  expect(await saveEdits.check?.(ctx(), second)).toBe('needed');
  await saveEdits.apply(ctx(), second);
  write({ 'dolphindb.dos': 'v3\na\nb\nc\n' });
  await applyEdits(ctx(), { dir }, '3');
  expect(text('dolphindb.dos')).toBe('v3\na\nb\nc\ndef mine(){}\n');
});

test('edits are not saved again once file replacement has started', async () => {
  writeFileSync(at('marker'), readFileSync(at('.deck.json')));
  await upgrade();
  renameSync(at('marker'), at('.deck.json'));
  expect(await saveEdits.check?.(ctx(), { dir, from: '1', to: '2', dirs: [dir] })).toBe('done');
});

test('a conflict in the init script fails the run before anything is replaced', async () => {
  write({ 'dolphindb.dos': 'mine\na\nb\nc\n' });
  await expect(upgrade()).rejects.toMatchObject({ code: 'UPGRADE-EDIT-CONFLICT' });
  expect(text('dolphindb')).toBe('old binary');
});

test('without the old package, uses the new init script, saves the old one and keeps custom holiday dates', async () => {
  rmSync(at('dolphindb.zip'));
  await upgrade();
  expect(text('dolphindb.dos')).toBe(NEW['dolphindb.dos']);
  expect(text('../.deck/edited-1/dolphindb.dos')).toBe(EDITS['dolphindb.dos']);
  expect(text('marketHoliday/X.csv')).toContain('2025.10.08\n2026.01.01');
});

test('a rollback restores a linked directory, even if the backup holds only the link', async () => {
  rmSync(at('server/modules/alpha.dos'));
  renameSync(at('server/modules'), at('shared'));
  symlinkSync(at('shared'), at('server/modules'));
  await upgrade();
  expect(text('../shared/ops.dos')).toBe('ops 2\n');
  write({ dolphindb: OLD.dolphindb });
  await restoreBinaries.apply(ctx(), { ...owner, dir, version: '1' });
  expect([text('modules/ops.dos'), text('modules/ta.dos')]).toEqual(['ops 1\n', 'my ta\n']);
  expect(existsSync(at('shared/alpha.dos'))).toBe(false);
});

test('a rollback does not restore the linked files that an earlier upgrade saved', async () => {
  renameSync(at('server/modules'), at('shared'));
  symlinkSync(at('shared'), at('server/modules'));
  await upgrade();
  writeFileSync(at('.deck/upgrade/marker.old'), readFileSync(at('.deck.json')));
  await restoreBinaries.apply(ctx(), { ...owner, dir, version: '2' });
  expect(text('modules/ops.dos')).toBe('ops 2\n');
});

test('an editor that changed the line endings causes no conflict', () => {
  const versions = { base: 'v1\na', edited: 'v1\r\na\r\nmine', next: 'v2\na' };
  expect(mergeEdit('dolphindb.dos', versions)).toBe('v2\na\nmine\n');
});
