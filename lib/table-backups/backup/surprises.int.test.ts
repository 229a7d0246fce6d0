// @needs hosts=1

import { afterEach, beforeAll, expect, test } from 'vitest';
import type { Rule } from '@/e2e/simulator/surprise-rule';
import { checkCompatibility, storedRehearsal, updateRehearsal } from '@/lib/cluster/compatibility/check';
import { toAppError } from '@/lib/core/errors/errors';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { capabilityOf } from '@/lib/protocols/dolphindb/capabilities';
import { resumeRun } from '@/lib/runs/resume';
import { skipWait } from '@/lib/runs/skip-wait';
import { serverVersionOf } from '@/lib/runs/waivers';
import { startScheduled } from '@/lib/table-backups/policies/start';
import { protectionOf } from '@/lib/table-backups/policies/state';
import { restoreDrill } from '@/lib/table-backups/restore/drill';
import { tableRestore } from '@/lib/table-backups/restore/operation';
import { type Point, pointsOf } from '@/lib/table-backups/restore-points/store';
import { verifyPoint } from '@/lib/table-backups/scrub/verify-point';
import { askNode } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { surprise } from '@/lib/testing/surprises';
import { newPolicy, skipRehearsal } from '@/lib/testing/table-backups';
import { beginAccepting, deployCluster, logOf, withWorld } from '@/lib/testing/world';
import { tableBackup } from './operation';

const DB = 'dfs://market';
const TRACE = '/run/simulator-trace';
const REPLY = 'This server differs.';
/** Without these there is no backup, or no proof of whom Deck talks to. The simulator's `backup` calls `version`. */
const INDISPENSABLE = ['backup', 'version', 'submitJob', 'login', 'getNodeAlias'];

let clusterId: string;
let policyId: string;
let rows = 3;

const differ = (rules: Rule[]) => surprise(rules, addresses.slice(0, 1));
const fails = (fn: string): Rule => ({ fn, op: 'fail', to: REPLY });
const ask = (script: string) => askNode(addresses[0], 8802, script);
const newest = async () => (await pointsOf({ clusterId }))[0] as Point;

/** Writes a row, and backs up as a schedule does. An administrator answers each question. */
async function backUp(rules: Rule[]) {
  await differ([]);
  await ask(`loadTable("${DB}", "ticks").append!(table([1] as k, [1] as v))`);
  rows++;
  await differ(rules);
  const questions: string[] = [];
  let runId: string;
  try {
    runId = await startScheduled(tableBackup, { clusterId, policyId });
  } catch (error) {
    const { text, detail } = toAppError(error);
    return { questions, refusal: `${text.en} ${detail.seen}` };
  }
  for (;;) {
    const { status, error, waits } = await ended(runId);
    if (status === 'succeeded') return { questions, point: await newest() };
    const wait = waits?.find(({ state, check }) => state === 'failed' && check);
    if (!wait || questions.length > 1) return { questions, refusal: `${error?.text.en} ${error?.seen}` };
    questions.push(wait.seen?.en ?? '');
    await skipWait({ runId, waitId: wait.id, word: 'main' }, anna);
    await resumeRun({ runId, actor: anna });
  }
}

async function succeeds(starting: Promise<string>): Promise<void> {
  const runId = await starting;
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
}

function differencesOf(fn: string): Rule[] {
  const [col] = Object.keys(capabilityOf(fn)?.columns ?? {});
  const ofTable: Rule[] = col
    ? [
        { fn, op: 'drop', col },
        { fn, op: 'omit' },
      ]
    : [];
  return [fails(fn), { fn, op: 'void' }, ...ofTable];
}

withWorld();
beforeAll(async () => {
  buildPackage('3.00.2');
  const spec = defaultHaSpec([{ name: 'P1', address: addresses[0] ?? '' }], { computeNodesPerHost: 0 });
  clusterId = await deployCluster('main', '/opt/dolphindb', spec, packageOf('3.00.2'));
  await ask(`t = table(1..3 as k, 1..3 as v)
database("${DB}", VALUE, 1..3).createPartitionedTable(t, "ticks", "k").append!(t)
database("${DB}").createTable(t, "unused")`);
  await checkCompatibility(clusterId);
  policyId = await newPolicy(clusterId);
});
afterEach(() => differ([]));

test('a difference in any function of a backup costs at most one question', async () => {
  await onHost(0, `: > ${TRACE}; chmod 666 ${TRACE}`);
  expect(await backUp([])).toMatchObject({ questions: [], point: { status: 'verified' } });
  const trace = (await onHost(0, `cat ${TRACE}; rm ${TRACE}`)).split('\n');
  const called = [...new Set(trace.map((line) => String(JSON.parse(line)[3])))].filter(capabilityOf);
  expect(called).toEqual(expect.arrayContaining(['backup', 'checkBackup', 'backupSettings']));
  const rules: Rule[] = [
    ...called.flatMap(differencesOf),
    { fn: 'getBackupList', op: 'set', col: 'rows', to: 0 },
    { fn: 'getTabletsMeta', op: 'set', col: 'rowNum', to: null },
    { fn: 'getClusterChunksStatus', op: 'replace', col: 'state', from: 'COMPLETE', to: 'COMPLETED' },
    { script: 'as written', op: 'fail', to: REPLY },
    { fn: 'getRecentJobs', op: 'voidIfEmpty' },
    { fn: 'checkBackup', op: 'voidIfEmpty' },
    { fn: 'submitJob', op: 'vector' },
    { fn: 'getBackupList', op: 'replace', col: 'chunkPath', from: '^(dfs:/)?/', to: '' },
  ];
  for (const rule of rules) {
    const { questions, point, refusal } = await backUp([rule]);
    const { fn, op } = rule as { fn: string; op: string };
    const about = `${JSON.stringify(rule)} ${refusal ?? questions}`;
    if (!point) {
      expect.soft(INDISPENSABLE, about).toContain(fn);
      if (op === 'fail') expect.soft(refusal, about).toContain(REPLY);
      continue;
    }
    expect.soft(questions.length, about).toBeLessThanOrEqual(1);
    for (const seen of questions) expect.soft(seen, about).toMatch(op === 'fail' ? REPLY : /^\w+: \w/);
    expect.soft(point.databases[0]?.tables[0]?.rows, about).toBe(rows);
    expect.soft(point.status === 'verified' && point.hasSettings, about).toBe(questions.length === 0);
  }
}, 600_000);

test('a partition that no data node describes is proved by the table’s rows', async () => {
  const silent: Rule = { fn: 'getTabletsMeta', op: 'omit', where: { dfsPath: '/3/' } };
  const outcome = await backUp([silent, fails('getChunksMeta')]);
  expect(outcome).toMatchObject({ questions: [], point: { status: 'verified' } });
});

test.each([
  'checkBackup',
  'getTabletsMeta',
  'getClusterChunksStatus',
  'listTables',
  'getRecentJobs',
  'schema',
])('if %s fails, the first backup is rehearsed without an alarm, and can be restored', async (fn) => {
  await updateRehearsal(clusterId, { result: undefined });
  const { point, questions, refusal } = await backUp([fails(fn)]);
  expect([refusal, questions.length < 2]).toEqual([undefined, true]);
  const details = JSON.stringify(await storedRehearsal(clusterId));
  expect((await protectionOf(clusterId)).rehearsal, details).toBeUndefined();
  const input = { clusterId, pointId: point?.id ?? '', database: DB, newDatabase: `dfs://${fn}` };
  await succeeds(beginAccepting(tableRestore, input, anna));
  expect(Number(await ask(`exec count(*) from loadTable("dfs://${fn}", "ticks")`))).toBe(rows);
  await differ([]);
  await ask(`dropDatabase("dfs://${fn}")`);
});

test('a waiver keeps scheduled backups running, but verifies and deletes nothing', async () => {
  await skipRehearsal(clusterId);
  await backUp([]);
  await backUp([]);
  const version = await serverVersionOf(clusterId);
  await db().checkWaiver.create({ data: { clusterId, check: 'table-backup', version, createdBy: 'anna' } });
  const older = await db().restorePoint.updateMany({ data: { takenAt: new Date('2020-01-01') } });
  expect(await backUp([fails('checkBackup')])).toMatchObject({ questions: [] });
  const input = { clusterId, pointId: (await newest()).id };
  await succeeds(beginAccepting(verifyPoint, input, anna));
  await succeeds(beginAccepting(restoreDrill, input, anna));
  expect((await newest()).status).toBe('unverified');
  expect((await protectionOf(clusterId)).databases).toMatchObject([{ verdict: 'unverified' }]);
  expect(await db().restorePoint.count()).toBe(older.count + 1);
  const { findings } = await review(tableRestore, { ...input, discardReplaced: true });
  expect(findings).toContainEqual(
    expect.objectContaining({ rule: 'RESTORE-FROM-UNVERIFIED', severity: 'error' }),
  );

  const fault = await backUp([{ fn: 'checkBackup', op: 'fail', to: 'Input/output error' }]);
  expect(fault).toMatchObject({ questions: [], refusal: expect.stringContaining('Input/output error') });
  expect(await backUp([])).toMatchObject({ point: { status: 'verified' } });
  expect(await db().restorePoint.count()).toBeLessThan(older.count + 2);
});
