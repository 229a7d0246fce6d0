import { mkdirSync, realpathSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { dirForTest } from '@/lib/testing/temp-dir';
import { ownSites, survey } from './survey';

const { findUses, backupsOn, readProject } = vi.hoisted(() => ({
  findUses: vi.fn(),
  backupsOn: vi.fn(),
  readProject: vi.fn(),
}));
vi.mock('@/lib/cluster/installations/containers/project', () => ({
  readProject,
  servicesOf: () => ['agent'],
}));
vi.mock('@/lib/platform/db/client', () => ({
  db: () => ({ cluster: { findUniqueOrThrow: async () => ({ upgrades: [] }) } }),
}));
vi.mock('@/lib/safety/deletion/find-uses', () => ({ findUses }));
vi.mock('@/lib/safety/deletion/known-paths', () => ({ backupsOn, sameServer: async () => ['h'] }));
vi.mock('@/lib/cluster/installations/process/running-nodes', () => ({ runningNodes: async () => [] }));

const DATA = 'volume/CHUNKS/prices';
const unused = { uses: [], doubts: [], isCutShort: false };
let root = '';

function put(path: string, text = ''): void {
  mkdirSync(dirname(`${root}/${path}`), { recursive: true });
  writeFileSync(`${root}/${path}`, text);
}

function surveyed(more = {}, ctx = localContext()) {
  const dir = `${root}/ddb`;
  const written = [
    { name: 'volumes', path: `${root}/volume` },
    { name: 'TDEKeyDir', path: `${root}/volume/CHUNKS/keys` },
  ];
  return survey(ctx, 'h', [{ dir, nodes: [nodeOf('n1', 'datanode', dir)], written, ...more }]);
}

async function fates(more = {}) {
  const { items } = await surveyed(more);
  return Object.fromEntries(items.map(({ path, stays = 'aside' }) => [relative(root, path), stays]));
}

beforeEach(() => {
  root = realpathSync(dirForTest('deck-survey-'));
  put(`${DATA}/1/t/price.col`);
  findUses.mockResolvedValue(unused);
  backupsOn.mockResolvedValue([`${root}/volume/CHUNKS/recorded`]);
});

test.each([
  ['a backup made without Deck', 'volume/CHUNKS/mine', 't/_metaData.bin'],
  ['a backup that Deck has forgotten', 'volume/CHUNKS/forgotten', '.deck-directory'],
  ['a recorded backup', 'volume/CHUNKS/recorded', 'file'],
  ['the key of encrypted backups', 'volume/CHUNKS/keys', 'file'],
  ['a metadata backup in its default place', 'ddb/.deck/backups', 'file'],
  ['a table backup in its default place', 'ddb/.deck/table-backups', 'file'],
])('%s stays when the files around it are set aside', async (_, dir, file) => {
  put(`${dir}/${file}`);
  put(`${dirname(dir)}/other`);
  expect(await fates()).toMatchObject({ [dir]: 'backup', [`${dirname(dir)}/other`]: 'aside' });
});

test('the old copy of a moved directory stays if something wrote to it afterwards', async () => {
  const later = new Date(Date.now() + 3_600_000);
  put('volume.deck-moved-1/late');
  utimesSync(`${root}/volume.deck-moved-1/late`, later, later);
  expect(await fates()).toMatchObject({ 'volume.deck-moved-1': 'foreign', 'volume/CHUNKS': 'aside' });
});

test.each(['path', 'file'])('a %s that another server uses stays', async (kind) => {
  put('volume/CHUNKS/borrowed');
  findUses.mockResolvedValue({ ...unused, uses: [{ kind, path: `${root}/volume/CHUNKS/borrowed` }] });
  expect(await fates()).toEqual({ 'volume/CHUNKS/borrowed': 'shared', [DATA]: 'aside' });
});

test.each([
  ['aside', { agent: {} }],
  ['foreign', { agent: {}, grafana: {} }],
])('the Compose file is sorted as %s with the services %j', async (fate, services) => {
  put('ddb/compose.yaml');
  readProject.mockResolvedValue({ services });
  expect(await fates({ project: `${root}/ddb` })).toMatchObject({ 'ddb/compose.yaml': fate });
});

test('the survey fails if Deck cannot tell what else uses the files', async () => {
  findUses.mockResolvedValue({ ...unused, doubts: [{ because: { en: 'denied', zh: 'denied' } }] });
  await expect(surveyed()).rejects.toThrow('DESTROY-UNCHECKED');
});

test('a review may give up the search for backups, but a run may not', async () => {
  const ctx = localContext();
  const { exec } = ctx.conn;
  ctx.conn.exec = (command, options) =>
    String(options.stdin).includes('-name .deck-directory')
      ? Promise.reject(new AppError('SSH-TIMEOUT', { en: 'slow', zh: 'slow' }))
      : exec(command, options);
  expect(await surveyed({}, { ...ctx, runId: '' })).toMatchObject({ isCutShort: true });
  await expect(surveyed({}, ctx)).rejects.toThrow('SSH-TIMEOUT');
});

test('only an installation with this cluster’s marker is its own', async () => {
  for (const id of ['c1', 'c2']) put(`${id}/.deck.json`, JSON.stringify({ cluster: { id, name: 'prod' } }));
  const sites = ['c1', 'c2', 'volume', 'absent'].map((name) => ({ dir: `${root}/${name}` }));
  expect(await ownSites(localContext(), sites)).toEqual([{ dir: `${root}/c1` }]);
});
