// @needs hosts=0
// Every copy of a metadata backup is watched and verified. Both "hosts" are directories on this machine.

import { appendFileSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readFacts } from '@/lib/alerts/facts';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as hosts from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { writeSetting } from '@/lib/platform/db/write-setting';
import type { PlanStage } from '@/lib/runs/plan';
import { metadataBackupAt } from '@/lib/table-backups/lost-hosts/backups';
import { reports, scene, status } from '@/lib/testing/alerts/observations';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { setBackupStore } from './backup-store';
import { copyBackup } from './copy-backup';
import { loneMetadata } from './lone-metadata';
import { copyStage } from './plan';
import { recordBackup } from './record-backup';
import { restore } from './restore';
import { keyOf } from './settings';
import { backupRecords, getBackup } from './store';
import { takeBackup } from './take-backup';
import { storedOf, troubleOf, verdictOf } from './verdict';
import { verifyBackup } from './verify-backup';
import { verify } from './verify-operation';
import { watchMetadataBackups } from './watch';

const id = 'b1';
const LOG = 'files/c1.dfsMeta/log';
const addresses = ['127.0.0.5', '127.0.0.6', '127.0.0.7'];
const spec = defaultHaSpec(
  addresses.map((address, at) => ({ name: `P${at + 1}`, address })),
  { ha: false },
);
let base: string;
let clusterId: string;
let runId: string;
let hostIds: string[];
let paths: { original: string; copy: string };

const command = (name: string, script: string) =>
  writeFileSync(`${base}/bin/${name}`, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
const context = () => ({ ...localContext(), clusterId, runId });

async function newRun(): Promise<void> {
  const data = { clusterId, kind: 'backup', status: 'succeeded', plan: {}, requestedBy: 'anna' };
  runId = (await db().run.create({ data })).id;
}

async function perform(stages: PlanStage[]): Promise<string[]> {
  const outcomes: string[] = [];
  for (const step of stages.flatMap(({ steps }) => steps)) {
    const action = step.action === copyBackup.name ? copyBackup : verifyBackup;
    outcomes.push(await outcome(action.apply({ ...context(), step }, action.args.parse(step.args) as never)));
  }
  return outcomes;
}

async function caseOf<I>(input: I) {
  const cluster = await resolveCluster(clusterId);
  const state = await recordedState(clusterId);
  return { id: 'next', at: '', cluster, state, input: { clusterId, id, ...input } };
}

async function verified(how: 'hashes' | 'proof' = 'hashes') {
  await newRun();
  const it = await caseOf({ how });
  const whole = { ...it, facts: await verify.gatherFacts(it.cluster, it.input, it.state) };
  const steps = await perform(verify.plan(whole));
  const result = await verify.result.describe?.({ id: runId, clusterId, plan: {} as never });
  return { steps, warnings: verify.validate(whole).map(({ rule }) => rule), said: result?.text?.en };
}

/** Returns the backup's verdict, and the states of its original and its copy. */
async function state(): Promise<string> {
  const backup = await getBackup(clusterId, id);
  const each = backup.places.flatMap(storedOf).map((at) => troubleOf(backup, at)?.state ?? 'good');
  return `${verdictOf(backup)}: ${each.join(' ')}`;
}

async function round(silent?: string): Promise<string> {
  for (const { hostId, command, read, unanswered } of await watchMetadataBackups({ id: clusterId }))
    if (hostId === silent) await unanswered();
    else await read((await context().conn.exec(command, { timeoutMs: 20_000 })).stdout);
  return state();
}

const alerts = async () =>
  reports('metadata-backup-files', scene(status([]), {}, await readFacts(clusterId, Date.now())));

async function isRestorable(): Promise<boolean> {
  const facts = {
    backup: await getBackup(clusterId, id),
    settings: { ha: false, documents: [] },
    version: '',
  };
  const it = await caseOf({ what: ['configuration' as const] });
  return !restore.validate({ ...it, facts }).some(({ rule }) => rule === 'BACKUP-DAMAGED');
}

withDatabase();
beforeEach(async () => {
  setBackupStore(backupRecords);
  await db().cluster.deleteMany();
  await db().host.deleteMany();
  ({ clusterId, hostIds } = await storeCluster(spec));
  await newRun();
  base = dirForTest('deck-copies-');
  for (const name of ['bin', 'meta']) mkdirSync(`${base}/${name}`);
  // Do not wait for other processes' writes to this disk.
  for (const name of ['sync', 'python3']) command(name, 'exit 0');
  vi.stubEnv('PATH', `${base}/bin:${process.env.PATH}`);
  vi.spyOn(hosts, 'isReached').mockResolvedValue(true);
  for (const name of ['log', 'checkpoint']) writeFileSync(`${base}/meta/${name}`, 'tables');
  const dir = `${base}/b/c-copies`;
  paths = { original: `${base}/a/备份 1/${id}`, copy: `${dir}/${addresses[0]}/1/${id}` };
  const own = { hostId: hostIds[0], address: addresses[0], dir: base, path: paths.original };
  const about = { id, clusterId, consistency: 'quiet' as const, version: '' };
  const items = [{ key: 'c1.dfsMeta', kind: 'dfsMeta' as const, alias: 'controller1', path: `${base}/meta` }];
  await takeBackup.apply(context(), { ...about, clusterName: 'demo', dir: base, place: own.path, items });
  await recordBackup.apply(context(), { ...about, kind: 'manual', note: '', places: [own] });
  await perform([copyStage(id, [own], { hostId: hostIds[1], address: addresses[1], dir })]);
  expect(await round()).toBe('never: good good');
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

const remove = (path: string) => rmSync(path, { recursive: true });
const faults: [string, string, (path: string) => void][] = [
  ['its directory', 'missing', remove],
  ['a file', 'damaged', (path) => remove(`${path}/${LOG}`)],
  ['the end of a file', 'damaged', (path) => writeFileSync(`${path}/${LOG}`, 'tab')],
  ['its manifest', 'damaged', (path) => appendFileSync(`${path}/manifest.json`, '{')],
  ['its checksums', 'damaged', (path) => remove(`${path}/SHA256SUMS`)],
];

test.each(faults)('losing %s is seen on either side, and Verify repairs it', async (_, seen, spoil) => {
  for (const side of ['copy', 'original'] as const) {
    spoil(paths[side]);
    expect(await round()).toBe(side === 'copy' ? `repairable: good ${seen}` : `repairable: ${seen} good`);
    expect(await verified()).toMatchObject({
      steps: ['done', 'done'],
      said: expect.stringMatching(/copied them again/),
    });
    expect([await state(), await round()]).toEqual(['intact: good good', 'intact: good good']);
    expect(readFileSync(`${paths[side]}/${LOG}`, 'utf8')).toBe('tables');
  }
});

test('a drill finds and repairs a changed byte in the copy', async () => {
  writeFileSync(`${paths.copy}/${LOG}`, 'tablez');
  expect((await verified('proof')).said).toMatch(/copied them again/);
  expect(readFileSync(`${paths.copy}/${LOG}`, 'utf8')).toBe('tables');
  expect(await state()).toBe('proven: good good');
});

test('bad files never replace others, and right sizes do not clear wrong hashes', async () => {
  writeFileSync(`${paths.original}/${LOG}`, 'tablez');
  writeFileSync(`${paths.copy}/${LOG}`, 'cables');
  expect((await verified()).steps).toEqual(['BACKUP-DAMAGED', 'BACKUP-DAMAGED']);
  expect(readFileSync(`${paths.original}/${LOG}`, 'utf8')).toBe('tablez');
  expect(await round()).toBe('damaged: damaged damaged');
});

test('a lost copy alerts and protects nothing until its files are back', async () => {
  const protection = async () => [
    !(await loneMetadata(clusterId, spec, Date.now())),
    Boolean(await metadataBackupAt(clusterId, ['controller1'], [hostIds[0]])),
  ];
  renameSync(`${base}/b`, `${base}/away`);
  await round();
  expect([await protection(), await alerts()]).toEqual([[false, false], [`${addresses[1]} bad`]]);
  expect(await round(hostIds[1])).toBe('repairable: good missing');
  renameSync(`${base}/away`, `${base}/b`);
  expect(await round()).toBe('never: good good');
  expect([await protection(), await alerts()]).toEqual([[true, true], []]);
});

test('a verification that failed for absent files ends when they are back', async () => {
  for (const side of ['a', 'b']) renameSync(`${base}/${side}`, `${base}/${side}-away`);
  expect((await verified()).steps).toEqual(['BACKUP-GONE', 'BACKUP-GONE']);
  for (const side of ['a', 'b']) renameSync(`${base}/${side}-away`, `${base}/${side}`);
  expect(await round()).toBe('partly: good good');
});

test('a restore needs the original’s files, but not the copy or the script', async () => {
  remove(paths.copy);
  remove(`${paths.original}/restore.sh`);
  await round();
  expect(await isRestorable()).toBe(true);
  remove(`${paths.original}/${LOG}`);
  await round();
  expect(await isRestorable()).toBe(false);
});

test('an unmounted disk is no loss, and is written to only once its directory is created', async () => {
  command('df', 'echo "disk 9 1 8 10% /mnt/copies"');
  await round();
  remove(`${base}/bin/df`);
  remove(`${base}/b`);
  expect(await round()).toBe('unknown: good unmounted');
  expect((await verified()).steps).toEqual(['done', 'BACKUP-DISK-AWAY']);
  expect(await round()).toBe('unknown: good unmounted');
  mkdirSync(paths.copy, { recursive: true });
  await verified();
  expect(await round()).toBe('intact: good good');
});

test('a disk that cannot be read is no loss', async () => {
  command('find', `echo "find: '$2': Input/output error" >&2; exit 1`);
  expect(await round()).toBe('unknown: unreadable unreadable');
});

test('the copy on an unreachable host is not called verified, and is made again on the next host', async () => {
  vi.mocked(hosts.isReached).mockImplementation(async (hostId) => hostId !== hostIds[1]);
  expect(await round(hostIds[1])).toBe('unknown: good unreachable');
  const { warnings, said } = await verified();
  expect([warnings, await state()]).toEqual([['BACKUP-COPY-UNCHECKED'], 'unknown: good unreachable']);
  expect(said).toMatch(/could not check the copy/);
  await writeSetting(db(), keyOf(clusterId), { copyTo: { hostId: hostIds[2], dir: `${base}/c` } });
  expect((await verified()).steps).toEqual(['done', 'done', 'done']);
  expect(await round(hostIds[1])).toBe('intact: good good');
});
