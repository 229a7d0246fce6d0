import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { compatibility } from '@/lib/cli/client/compatibility';
import { operate } from '@/lib/operations/start-stop/operation';
import { failed, withClient } from '@/lib/testing/client-context';
import { createTable } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { surprise } from '@/lib/testing/surprises';
import { dirForTest } from '@/lib/testing/temp-dir';
import { admin, beginAccepting, deployCluster, withNodesWorld } from '@/lib/testing/world';
import { createAccount } from '@/lib/workspace/accounts/accounts';
import { checkCompatibility, storedReport } from '../check';
import type { SharedReport } from '../download';
import { hasFailed } from './result';

const spec = sandboxSpec({ computeNodes: 1 });
let id: string;

withNodesWorld();
const client = withClient();
beforeAll(async () => {
  id = await deployCluster('one', '/opt/dolphindb', spec);
  await createTable('dfs://ledger');
  await createAccount(
    { clusterId: id, name: 'evelyn', password: 'Secret-123', isAdmin: false, groups: [] },
    admin,
  );
});

async function check() {
  const report = `${dirForTest('deck-report-')}/report.json`;
  const context = client({ report });
  const code = await compatibility('one', context);
  const text = readFileSync(report, 'utf8');
  const roles = (JSON.parse(text) as SharedReport).queries?.roles ?? [];
  const queries = roles.flatMap(({ role, queries }) => queries.map((each) => ({ role, ...each })));
  return { code, text, roles, queries, printed: context.stdout.join('\n') };
}

test('an automatic check runs no queries, and a viewer cannot start them', async () => {
  expect((await checkCompatibility(id)).queries).toBeUndefined();
  await expect(compatibility('one', client({}, 'viewer'))).rejects.toMatchObject(failed('AUTH-FORBIDDEN'));
});

test('the command queries every role, and its report names nothing of the cluster', async () => {
  const { code, text, roles, queries, printed } = await check();
  expect(roles.map(({ role, answered }) => answered && role)).toEqual([
    'leader',
    'follower',
    'agent',
    'datanode',
    'computenode',
  ]);
  expect(queries.filter(hasFailed)).toEqual([]);
  for (const name of [
    'surveyChunks',
    'suspectChunks',
    'idsListedOn',
    'localChunks',
    'tableSchema',
    'replicasOf',
  ])
    expect(queries).toContainEqual(
      expect.objectContaining({ name, outcome: 'read', ms: expect.any(Number) }),
    );
  expect(printed).toMatch(/Compute node +[\d.]+ +\d+ passed, 0 failed/);
  expect(code).toBe(0);
  const aliases = spec.nodes.map(({ alias }) => alias);
  for (const name of [...addresses, ...aliases, '123456', 'admin"', 'evelyn', 'ledger', '/opt/'])
    expect(text).not.toContain(name);
});

test('an automatic check keeps the last queries', async () => {
  const { queries } = (await storedReport(id)) ?? {};
  expect(queries?.roles).toHaveLength(5);
  expect((await checkCompatibility(id)).queries).toEqual(queries);
});

test('a renamed column fails the queries that use it, with the server’s reason', async () => {
  await surprise([
    { fn: 'getClusterChunksStatus', op: 'rename', col: 'replicas', to: 'copies' },
    { fn: 'getScheduledJobs', op: 'rename', col: 'jobId', to: 'id' },
  ]);
  const { code, queries, printed } = await check().finally(() => surprise([]));
  expect(queries.find(({ name }) => name === 'surveyChunks')).toMatchObject({
    outcome: 'rejected',
    error: { text: expect.stringContaining('replicas') },
  });
  expect(queries.find(({ name }) => name === 'countChunks')).toMatchObject({ outcome: 'read' });
  expect(printed).toContain('rejected by the server');
  expect(code).toBe(1);
});

test('a stopped cluster gives a report in which no role answered', async () => {
  const run = await ended(await beginAccepting(operate('stop'), { clusterId: id }, admin));
  expect(run.error).toBeUndefined();
  const { code, text, roles, printed } = await check();
  expect(roles.map(({ answered, error }) => answered || error?.code)).toEqual([
    'DDB-NOT-LEADER',
    ...Array(4).fill('DDB-UNREACHABLE'),
  ]);
  expect(printed).toContain('Deck could not compare the server’s functions');
  expect(code).toBe(1);
  for (const address of addresses) expect(text).not.toContain(address);
});
