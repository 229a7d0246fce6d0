// @needs hosts=0

import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import type { Upgrade } from '@/lib/platform/db/generated/client';
import { registerOperations } from '@/lib/registry/register';
import { createRun } from '@/lib/runs/create';
import { guardCreate } from '@/lib/runs/guards';
import { json } from '@/lib/runs/store';
import { holdRefusals } from '@/lib/state/allowed';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { planUpgrade } from '@/lib/testing/upgrade-plans';
import { changeUpgrade, insertUpgrade, recordState } from './record';
import { rollbackSource } from './rollback';

const anna = { userName: 'anna' };
const addresses = ['127.0.0.5', '127.0.0.6', '127.0.0.7'];
const spec = defaultHaSpec(addresses.map((address, at) => ({ name: `P${at + 1}`, address })));

let clusterId: string;
let made = 0;

withDatabase();
beforeAll(async () => {
  registerOperations();
});
beforeEach(async () => {
  clusterId = await newCluster();
  await db().cluster.update({ where: { id: clusterId }, data: { spec: json(spec) } });
});

/** Starts a rolling upgrade as the page does, without executing its run. */
async function begun(): Promise<Upgrade> {
  const id = `u${++made}`;
  const pack = { id: 'p2', version: '2.00.12.1', variant: '', fileName: 'new.zip', sha256: 'a'.repeat(64) };
  const known = {
    cluster: { id: clusterId, name: 'demo', installDir: '/opt/dolphindb', spec },
    hosts: addresses.map((address) => ({ id: address, address })),
  };
  const plan = planUpgrade(known, {
    method: 'rolling',
    upgradeId: id,
    backupId: `b${id}`,
    package: { ...pack, source: 'upload' },
    leader: 'controller1',
  });
  await createRun({
    clusterId,
    kind: 'upgrade',
    plan,
    actor: anna,
    also: (tx, runId) =>
      insertUpgrade(tx, runId, {
        id,
        clusterId,
        method: 'rolling',
        backupId: `b${id}`,
        fromVersion: '2.00.11.3',
        toPackageId: 'p2',
        toVersion: '2.00.12.1',
        findings: [],
        settings: {},
        createdBy: 'anna',
      }),
  });
  return db().upgrade.findUniqueOrThrow({ where: { id } });
}

const endRun = (id: string, status: string) => db().run.update({ where: { id }, data: { status } });
const stepsOf = (runId: string, action: string) => ({ runId, key: { startsWith: `${action}@` } });

describe('the first run of a rolling upgrade', () => {
  test('is rolled back from its backup as soon as it has started to replace binaries', async () => {
    const upgrade = await begun();
    expect(await rollbackSource(upgrade, false)).toBeUndefined();
    await db().runStep.updateMany({
      where: stepsOf(upgrade.runId, 'replace-programs'),
      data: { attempt: 1 },
    });
    expect(await rollbackSource(upgrade, false)).toMatchObject({ id: upgrade.backupId, byHost: true });
    expect(await rollbackSource(upgrade)).toMatchObject({ keepMetadata: true });
  });

  test('blocks starting nodes while a host’s binaries are partly replaced', async () => {
    const { runId } = await begun();
    await endRun(runId, 'failed');
    await expect(guardCreate(clusterId, 'start')).resolves.toBeUndefined();
    await db().runStep.updateMany({
      where: stepsOf(runId, 'replace-programs'),
      data: { attempt: 1, status: 'failed' },
    });
    await expect(guardCreate(clusterId, 'start')).rejects.toMatchObject({ code: 'UPGRADE-UNFINISHED' });
  });

  test('lets the nodes of the other hosts start meanwhile', async () => {
    const { runId } = await begun();
    await endRun(runId, 'failed');
    const { key } = await db().runStep.findFirstOrThrow({ where: stepsOf(runId, 'replace-programs') });
    await db().runStep.updateMany({ where: { runId, key }, data: { attempt: 1, status: 'failed' } });
    const state = await recordedState(clusterId);
    const refused = state.nodes.filter(
      ({ alias }) => holdRefusals(state, { operation: 'start', input: { aliases: [alias] } }).length > 0,
    );
    expect(refused).toEqual(state.nodes.filter(({ host }) => key.endsWith(`@${host}`)));
    expect(refused.length).toBeLessThan(state.nodes.length);
  });
});

describe('two concurrent browser sessions', () => {
  test('cannot start two upgrades, even if the first fails between the second’s checks and its start', async () => {
    const { runId } = await begun();
    await endRun(runId, 'failed');
    await expect(begun()).rejects.toMatchObject({ code: 'UPGRADE-OPEN' });
    expect(await db().upgrade.count({ where: { clusterId } })).toBe(1);
    expect(await db().run.count({ where: { clusterId } })).toBe(1);
  });

  test('cannot finalise an upgrade that is being rolled back, or roll back one that is finalised', async () => {
    const upgrade = await begun();
    await endRun(upgrade.runId, 'succeeded');
    await db().upgrade.update({ where: { id: upgrade.id }, data: { state: 'verify-needed' } });
    const seen = { ...upgrade, state: 'verify-needed' };
    await db().upgrade.update({ where: { id: upgrade.id }, data: { rollbackRunId: 'other' } });
    const late = db().$transaction((tx) => changeUpgrade(tx, seen, { state: 'finalized' }));
    await expect(late).rejects.toMatchObject({ code: 'UPGRADE-CHANGED' });
    await db().upgrade.update({ where: { id: upgrade.id }, data: { rollbackRunId: null } });
    await recordState(upgrade.runId, { upgradeId: upgrade.id, state: 'finalized' });
    const later = db().$transaction((tx) => changeUpgrade(tx, seen, { state: 'rolling-back' }));
    await expect(later).rejects.toMatchObject({ code: 'UPGRADE-CHANGED' });
  });
});
