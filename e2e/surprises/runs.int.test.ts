// A server that differs costs a rolling run one question, under a writer.
import { afterEach, beforeAll, expect, test } from 'vitest';
import type { Rule } from '@/e2e/simulator/surprise-rule';
import type { CheckName } from '@/lib/core/findings/cannot-tell';
import { isHazard } from '@/lib/core/findings/finding';
import { configure } from '@/lib/operations/configure/operation';
import { review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { getRunView } from '@/lib/runs/queries';
import { serverVersionOf } from '@/lib/runs/waivers';
import { resumeAccepting } from '@/lib/testing/case';
import { changeOf, groupLines, id, view, withDeployed } from '@/lib/testing/configured';
import { createTable, rowsIn, steadyWrites } from '@/lib/testing/data';
import { ended, until } from '@/lib/testing/runs/plans';
import { sandboxSpec } from '@/lib/testing/sandbox';
import { ODD_ERROR } from '@/lib/testing/surprise-table';
import { surprise } from '@/lib/testing/surprises';
import { admin, beginAccepting, logOf } from '@/lib/testing/world';

const rolling = operate('rolling-restart');
const input = () => ({ clusterId: id, aliases: ['datanode1', 'datanode3'] });
const failing = (...names: string[]) =>
  surprise(names.map((fn): Rule => ({ fn, op: 'fail', to: ODD_ERROR })));
const hazards = async () => (await review(rolling, input())).findings.filter(isHazard);

async function waive(check: CheckName) {
  const version = await serverVersionOf(id);
  await db().checkWaiver.create({ data: { clusterId: id, check, version, createdBy: 'anna' } });
}

withDeployed(sandboxSpec({ dataNodes: 3 }));
beforeAll(() => createTable('dfs://live'));
afterEach(async () => {
  await surprise([]);
  await db().checkWaiver.deleteMany();
});

test('if the leader’s list cannot tell, one answer covers the run, and the data nodes’ lists guard its stops', async () => {
  await failing('getClusterChunksStatus');
  expect(await hazards()).toMatchObject([
    { rule: 'CANNOT-TELL', check: 'replicas', seen: `getClusterChunksStatus: ${ODD_ERROR}` },
  ]);
  const writer = steadyWrites('dfs://live');
  const run = await ended(await beginAccepting(rolling, input(), admin));
  await writer.end();
  expect(run).toMatchObject({ status: 'succeeded' });
  expect(await logOf(run.id)).toContain('every chunk of datanode3 has another online replica');
  expect(await rowsIn('dfs://live')).toBe(12 * (writer.writes + 1));
  await waive('replicas');
  expect(await hazards()).toEqual([]);
});

test('a waiver does not cover a fault of the same function', async () => {
  await waive('replicas');
  await surprise([{ fn: 'getClusterChunksStatus', op: 'fail', to: 'Out of memory' }]);
  expect(await hazards()).toMatchObject([{ rule: 'OPERATE-REPLICAS' }]);
  const run = await ended(await beginAccepting(rolling, input(), admin));
  expect(run).toMatchObject({ status: 'failed', error: { seen: expect.stringContaining('Out of memory') } });
  expect(await logOf(run.id)).not.toContain('stopDataNode');
});

test('without any evidence, a waived run pauses before each stop', async () => {
  await failing('getClusterChunksStatus', 'getChunksMeta');
  await waive('replicas');
  await waive('node-data');
  const runId = await beginAccepting(rolling, input(), admin);
  for (const stops of [0, 1]) {
    expect(await ended(runId)).toMatchObject({ status: 'paused', error: { code: 'ROLLING-UNCHECKED' } });
    expect((await logOf(runId)).match(/stopDataNode/g) ?? []).toHaveLength(stops);
    await resumeAccepting(runId, admin);
  }
  expect(await ended(runId)).toMatchObject({ status: 'succeeded' });
});

test('the wait for readiness shows the reply, and a waiver ends it and the later ones', async () => {
  await failing('isDataNodeInitialized');
  const runId = await beginAccepting(rolling, input(), admin);
  const wait = await until(
    async () => (await getRunView(runId)).waits?.find(({ check }) => check),
    'the wait',
  );
  expect(wait).toMatchObject({ check: 'readiness', seen: { en: `isDataNodeInitialized: ${ODD_ERROR}` } });
  await waive('readiness');
  expect(await ended(runId)).toMatchObject({ status: 'succeeded' });
});

test('cluster.cfg can be changed although the node list cannot be read, and the reload cannot tell', async () => {
  await failing('getClusterNodesCfg', 'reloadClusterConfig');
  const runId = await beginAccepting(
    configure,
    changeOf(await view(), 'cluster.cfg', 'workerNum', '3'),
    admin,
  );
  expect(await ended(runId)).toMatchObject({ status: 'failed', waits: [{ check: 'config-reload' }] });
  expect(await groupLines()).not.toContain('workerNum=3');
  await waive('config-reload');
  expect(await ended(await resumeAccepting(runId, admin))).toMatchObject({ status: 'succeeded' });
  expect(await groupLines()).toContain('workerNum=3');
});
