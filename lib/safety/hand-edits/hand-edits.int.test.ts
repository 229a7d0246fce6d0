// @needs hosts=0

import { readFileSync, utimesSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import { documentOf } from '@/lib/cluster/revisions/documents';
import { checkDrift } from '@/lib/cluster/revisions/drift';
import { fileLocations } from '@/lib/cluster/revisions/file-locations';
import { getRevision } from '@/lib/cluster/revisions/history';
import * as raft from '@/lib/cluster/revisions/read-group';
import { lastApplied, storeRevision } from '@/lib/cluster/revisions/store';
import { setEntry } from '@/lib/core/config/edit';
import { tokensOf } from '@/lib/core/findings/consent';
import { isHazard } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as connections from '@/lib/inventory/hosts/connections';
import { writeStages } from '@/lib/operations/configure/plan';
import { db } from '@/lib/platform/db/client';
import { registerOperations } from '@/lib/registry/register';
import { combineHooks } from '@/lib/runs/hooks';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { registerAction } from '@/lib/runs/registry';
import { json } from '@/lib/runs/store';
import { localCluster, put } from '@/lib/testing/local-cluster';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { mayOverwrite } from './find';
import { handEditsRule } from './rule';

// No follower catches up here, so there is nothing to wait for.
vi.mock('node:timers/promises', async (original) => {
  const timers = await original();
  return { ...timers, setTimeout: (ms, ...more) => timers.setTimeout(ms === 2000 ? 0 : ms, ...more) };
});

withDatabase();
registerOperations();
afterEach(() => void vi.restoreAllMocks());

const CONTROLLER = 'controller.cfg:controller1';
const SHARED = 'cluster.cfg';
const spec = defaultHaSpec([{ name: 'P1', address: '127.0.0.1' }], { controllers: 3, ha: true });
const set = (key: string, text: string, name: string, value: string): string =>
  setEntry(documentOf(key, '').kind, text, name, value);

async function deployed() {
  const cluster = await localCluster(spec);
  const { id: clusterId } = cluster;
  const { documents } = await lastApplied(clusterId);
  const stored = Object.fromEntries(documents.map(({ key, text }) => [key, text]));
  const group = { ...stored };
  vi.spyOn(raft, 'readGroup').mockResolvedValue({ texts: group });
  const connect = vi
    .spyOn(connections, 'sharedConnection')
    .mockResolvedValue({ ...localHost(), close: () => {} });
  const pathsOf = (key: string): string[] =>
    fileLocations(cluster.installations).flatMap((at) => (at.key === key ? at.path : []));
  const lines: string[] = [];
  const ctx = { ...localContext(lines), clusterId, runId: '' };
  const planOf = (stages: Plan['stages']): Plan => ({
    version: 1,
    kind: 'configure',
    title: ctx.step.title,
    stages,
  });
  const saving = (key: string, text: string): Plan =>
    planOf(
      writeStages({
        context: contextOf(cluster),
        ha: true,
        revision: { id: 'r2', number: 2 },
        changes: [{ key, base: stored[key], text }],
        copies: [],
        restart: [],
        at: '2027-01-04T00:00:00.000Z',
      }),
    );
  return {
    clusterId,
    documents,
    stored,
    group,
    connect,
    pathsOf,
    ctx,
    lines,
    saving,
    edit(key: string, name: string, value: string) {
      const [path] = pathsOf(key);
      put(path, set(key, readFileSync(path, 'utf8'), name, value));
    },
    /** A plan whose one step has these effects. */
    having(effects: object): Plan {
      registerAction({ name: 'writes', impact: 'change', args: z.object({}), effects: () => effects });
      return planOf([
        { key: 'write', title: ctx.step.title, steps: [{ ...ctx.step, hostId: 'local', action: 'writes' }] },
      ]);
    },
    review: (plan: Plan) => handEditsRule.review({ ...ctx, plan, pending: planSteps(plan) }),
    runOf: (plan: Plan, more: object = {}) =>
      db().run.create({
        data: { clusterId, kind: 'configure', plan: json(plan), requestedBy: 'anna', ...more },
      }),
  };
}

const saying = (text: string) => [
  { rule: 'CONFIG-HAND-EDIT', message: { en: expect.stringContaining(text) } },
];

test('a revert asks before it overwrites a hand edit, and a change that keeps it does not', async () => {
  const it = await deployed();
  const revert = it.saving(CONTROLLER, set(CONTROLLER, it.stored[CONTROLLER], 'workerNum', '3'));
  expect(await it.review(revert)).toEqual([]);
  it.edit(CONTROLLER, 'maxConnections', '64');
  const found = await it.review(revert);
  expect(found).toMatchObject(
    saying('controller.cfg on 127.0.0.1: maxConnections was changed from 512 to 64.'),
  );
  expect(isHazard(found[0])).toBe(true);
  const keeping = `${readFileSync(it.pathsOf(CONTROLLER)[0], 'utf8')}myOwn=1\n`;
  expect(await it.review(it.saving(CONTROLLER, keeping))).toEqual([]);
});

test('any save through the leader asks about an edit on disk, unless it saves that edit', async () => {
  const it = await deployed();
  const unrelated = it.saving(SHARED, `${it.stored[SHARED]}myOwn=1\n`);
  const scaling = it.having({ resaves: true });
  for (const plan of [unrelated, scaling]) expect(await it.review(plan)).toEqual([]);
  it.edit(SHARED, 'remoteExecutors', '3');
  for (const plan of [unrelated, scaling])
    expect(await it.review(plan)).toMatchObject(saying('cluster.cfg on 127.0.0.1: remoteExecutors'));
  expect(await it.review(it.saving(SHARED, set(SHARED, it.stored[SHARED], 'remoteExecutors', '3')))).toEqual(
    [],
  );
  expect(await it.review(it.saving(CONTROLLER, `${it.stored[CONTROLLER]}myOwn=1\n`))).toEqual([]);
});

test('a save asks about an edit that was made in the Raft group', async () => {
  const it = await deployed();
  it.group[SHARED] += 'myOwn=1\n';
  expect(await it.review(it.saving(SHARED, it.stored[SHARED]))).toMatchObject(
    saying('cluster.cfg in the Raft group: myOwn was added'),
  );
  expect(await it.review(it.having({ resaves: true }))).toEqual([]);
});

test('a copy that missed a save has no edit, but one that was changed back since has', async () => {
  const it = await deployed();
  it.group[SHARED] = set(SHARED, it.stored[SHARED], 'maxConnections', '700');
  const documents = it.documents.map(({ key }) => documentOf(key, it.group[key]));
  const made = { clusterId: it.clusterId, number: 2, note: '', appliedAt: new Date(Date.now() - 60_000) };
  await storeRevision(db(), { ...made, kind: 'change', documents, changes: [], restart: [] }, anna);
  const paths = it.pathsOf(SHARED);
  const before = new Date(Date.now() - 120_000);
  for (const path of paths) utimesSync(path, before, before);
  expect(await it.review(it.having({ resaves: true }))).toEqual([]);
  put(paths[0], it.stored[SHARED]);
  expect(await it.review(it.having({ resaves: true }))).toMatchObject(saying('changed from 700'));
});

test('drift marks an edit on disk, and Deck remembers it while its host is down', async () => {
  const it = await deployed();
  it.edit(SHARED, 'remoteExecutors', '3');
  const item = {
    name: 'remoteExecutors',
    files: expect.arrayContaining([{ host: '127.0.0.1', value: '3', notInEffect: true }]),
  };
  expect((await checkDrift(it.clusterId)).items).toMatchObject([item]);
  it.connect.mockRejectedValue(new Error('down'));
  expect((await checkDrift(it.clusterId)).items).toMatchObject([item]);
  expect(await it.review(it.having({ resaves: true }))).toMatchObject(saying('remoteExecutors'));
});

test('a restore asks only about the copies, because the rewind rule lists the other files', async () => {
  const it = await deployed();
  const [, backup] = it.pathsOf(SHARED);
  const [path, from] = [it.pathsOf(SHARED)[0], backup].map((file) => file.replace(/\/cluster.cfg$/, ''));
  const restore = it.having({ rewinds: true, puts: [{ path, from }] });
  it.edit(CONTROLLER, 'maxConnections', '64');
  expect(await it.review(restore)).toEqual([]);
  it.edit(SHARED, 'remoteExecutors', '3');
  expect(await it.review(restore)).toMatchObject(saying('overwrites 1 hand edit. cluster.cfg'));
});

test('while the group is silent, a value in all copies may be its own', async () => {
  const it = await deployed();
  vi.mocked(raft.readGroup).mockRejectedValue(new Error('silent'));
  for (const path of it.pathsOf(SHARED)) put(path, `${it.stored[SHARED]}myOwn=1\n`);
  expect(await it.review(it.having({ resaves: true }))).toEqual([]);
  it.edit(SHARED, 'remoteExecutors', '3');
  expect(await it.review(it.having({ resaves: true }))).toMatchObject(saying('1 hand edit.'));
});

test('what an unfinished run has written is no hand edit', async () => {
  const it = await deployed();
  it.edit(CONTROLLER, 'maxConnections', '64');
  const plan = it.saving(CONTROLLER, readFileSync(it.pathsOf(CONTROLLER)[0], 'utf8'));
  const back = it.saving(CONTROLLER, it.stored[CONTROLLER]);
  const { id: runId } = await it.runOf(plan, { status: 'failed', createdAt: new Date(Date.now() + 1000) });
  expect(await it.review(back), 'it has not begun to write').toHaveLength(1);
  const { key } = planSteps(plan).find(mayOverwrite);
  await db().runStep.create({ data: { runId, key, stageKey: 'save-files', position: 1, attempt: 1 } });
  expect(await it.review(back)).toEqual([]);
});

test('a run halts for an edit that nobody accepted, and keeps those that it overwrites', async () => {
  const it = await deployed();
  const plan = it.saving(SHARED, `${it.stored[SHARED]}myOwn=1\n`);
  it.edit(SHARED, 's3SecretAccessKey', 'planted-secret');
  const found = await it.review(plan);
  const { id: runId } = await it.runOf(plan, { accepted: tokensOf(found) });
  const ctx = { ...it.ctx, runId };
  const hooks = () =>
    combineHooks([
      handEditsRule.hooks(
        plan,
        () => false,
        () => false,
      ),
    ]);
  const write = () => hooks().before(planSteps(plan).find(mayOverwrite))(ctx);
  await write();
  expect(it.lines).toEqual([expect.stringContaining('s3SecretAccessKey was added, as ***')]);
  expect(JSON.stringify(found)).not.toContain('planted-secret');

  const made = { clusterId: it.clusterId, runId, number: 2, note: '', documents: it.documents };
  await storeRevision(db(), { ...made, kind: 'change', changes: [], restart: [] }, anna);
  await hooks().after(ctx);
  expect((await getRevision(it.clusterId, 2)).diffs).toMatchObject([
    { key: SHARED, overwritten: [{ host: '127.0.0.1', name: 's3SecretAccessKey', after: 'planted-secret' }] },
  ]);

  it.edit(SHARED, 'remoteExecutors', '3');
  expect(await outcome(write())).toBe('CONFIG-HAND-EDIT');
});
