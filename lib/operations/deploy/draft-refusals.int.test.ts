// @needs hosts=0

import { randomUUID } from 'node:crypto';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import * as logins from '@/lib/cluster/installations/sessions/fix-login';
import * as accounts from '@/lib/cluster/installations/sessions/renew-account';
import { nextPassword, requestedPassword, typedPassword } from '@/lib/cluster/records/console-account';
import { getCluster } from '@/lib/cluster/records/queries';
import * as connections from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import { outcome } from '@/lib/testing/outcome';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { createDraft } from './create-draft';
import { compareCluster } from './file/compare';
import { setPasswordOf } from './first-password';
import { packageLicence } from './package-licence';
import { fixForCluster } from './pre-check';
import { testNewAccount } from './test-account';
import { updateDraft } from './update-draft';

const newDraft = (name: string = randomUUID()) => createDraft({ name, hostIds: ['h1'] }, anna);
const setRow = (id: string, data: object) => db().cluster.update({ where: { id }, data });
const addRun = (clusterId: string, status: string) =>
  db().run.create({ data: { clusterId, status, kind: 'deploy', plan: {}, requestedBy: 'anna' } });

withDatabase();
beforeAll(async () => {
  const credential = { create: { name: 'root', username: 'root', kind: 'key' } };
  await db().host.create({ data: { id: 'h1', name: 'h1', address: '10.0.0.80', credential } });
  await newDraft('taken');
});
afterEach(() => void vi.restoreAllMocks());

test.each([
  ['a new name', 'done', {}],
  ['a host that was removed', 'NOT-FOUND', { hostIds: ['h1', 'removed'] }],
  ['another cluster’s name', 'CLUSTER-NAME', { name: 'taken' }],
])('creating a draft with %s ends with %s', async (_, code, fault) => {
  const before = await db().cluster.count();
  expect(await outcome(createDraft({ name: randomUUID(), hostIds: ['h1'], ...fault }, anna))).toBe(code);
  expect(await db().cluster.count()).toBe(before + Number(code === 'done'));
});

test.each([
  ['a draft', 'done', {}],
  ['a destroyed cluster', 'CLUSTER-DESTROYED', { row: { progress: { destroyed: { state: 'aside' } } } }],
  ['a deployed cluster', 'CLUSTER-DEPLOYED', { row: { deployedAt: new Date(0) } }],
  ['a draft that someone else has changed', 'CLUSTER-CHANGED', { row: { revision: { increment: 1 } } }],
  ['a draft that is being deployed', 'CLUSTER-BUSY', { run: 'running' }],
  ['a draft, and taking another cluster’s name,', 'CLUSTER-NAME', { input: { name: 'taken' } }],
  ['a draft to a system directory', 'PLAN-DIRECTORY', { input: { installDir: '/etc' } }],
])('changing the directory of %s ends with %s', async (_, code, { row = {}, run = 'failed', input }) => {
  const id = await newDraft();
  const { revision } = await getCluster(id);
  await addRun(id, run);
  const before = await setRow(id, row);
  expect(await outcome(updateDraft({ id, revision, installDir: '/srv/ddb', ...input }, anna))).toBe(code);
  const after = await db().cluster.findUnique({ where: { id } });
  expect(after).toMatchObject(code === 'done' ? { installDir: '/srv/ddb' } : before);
});

test.each([
  [9, 'done'],
  [10, 'CLUSTER-FILE-GUESSES'],
])('after %i wrong passwords, comparing the right one ends with %s', async (count, code) => {
  const id = await newDraft();
  await setRow(id, requestedPassword(id, 'Right-secret-1'));
  const { spec } = await getCluster(id);
  const compare = (adminPassword: string) =>
    compareCluster(id, { spec, fit: [], adminPassword }, { ...anna, role: 'administrator' });
  for (let guess = 0; guess < count; guess++) await compare(`Wrong-secret-${guess}`);
  expect(await outcome(compare('Right-secret-1'))).toBe(code);
});

test.each([
  ['that DolphinDB accepts', 'done', { isChosen: true }],
  ['that was never chosen', 'DEPLOY-PASSWORD-REJECTED', {}],
  ['that DolphinDB refuses', 'DEPLOY-PASSWORD-REJECTED', { isChosen: true, isRefused: true }],
])('setting a first password %s ends with %s', async (_, code, { isChosen = false, isRefused }) => {
  const id = await newDraft();
  if (isChosen) await setRow(id, requestedPassword(id, 'New-secret-1'));
  const renew = vi.spyOn(accounts, 'renewAccount').mockImplementation(async () => {
    if (isRefused) throw new DdbError('DDB-ERROR', { en: 'Too simple.', zh: '过于简单。' });
  });
  expect(await outcome(setPasswordOf((await addRun(id, 'running')).id))).toBe(code);
  expect(renew).toHaveBeenCalledTimes(Number(isChosen));
  if (isRefused) expect(await nextPassword(id)).toBeUndefined();
});

test.each([
  ['its own', 'done'],
  ['the default', 'ACCOUNT-DEFAULT-PASSWORD'],
])('switching from an account with %s password ends with %s', async (kind, code) => {
  const id = await newDraft();
  await setRow(id, {
    deployedAt: new Date(0),
    ...(kind === 'its own' && typedPassword(id, 'Own-secret-1', '')),
  });
  vi.spyOn(logins, 'testClusterAccount').mockResolvedValue();
  const input = { id, consoleUser: 'deck', consolePassword: 'New-secret-1' };
  expect(await outcome(testNewAccount(input, anna))).toBe(code);
});

test.each([
  ['10.0.0.80', 'done'],
  ['10.0.0.81', 'NOT-FOUND'],
])('on a draft of 10.0.0.80, a fix for %s ends with %s', async (address, code) => {
  const fix = vi.spyOn(connections, 'fixHost').mockResolvedValue();
  expect(await outcome(fixForCluster({ clusterId: await newDraft(), address, fix: 'limits' }, anna))).toBe(
    code,
  );
  expect(fix).toHaveBeenCalledTimes(Number(code === 'done'));
});

test.each([
  ['no package', /No package is chosen/],
  ['a package that the hosts download', /Deck has no copy of p.zip/],
])('Deck cannot read the licence of %s', async (kind, why) => {
  const data = { fileName: 'p.zip', version: '3.00.2', source: 'download', createdBy: 'anna' };
  const id = kind === 'no package' ? null : (await db().package.create({ data })).id;
  await expect(packageLicence(id)).rejects.toMatchObject({
    code: 'LICENCE-NOT-IN-PACKAGE',
    text: { en: expect.stringMatching(why) },
  });
});
