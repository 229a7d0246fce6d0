// @needs hosts=1

import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { examineIntent } from '@/lib/change-control/intent';
import { startOperation } from '@/lib/change-control/start';
import { startOperation as startFromCommand } from '@/lib/cli/client/start';
import { tokensOf } from '@/lib/core/findings/consent';
import { inspectCluster, storedInspection } from '@/lib/health/inspection/inspect';
import type { Actor } from '@/lib/platform/audit/write';
import { retentionOf } from '@/lib/protocols/dolphindb/retention';
import type { Kind } from '@/lib/registry/kinds';
import type { Action } from '@/lib/runs/action';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { rowLosses } from '@/lib/table-backups/restore-points/row-loss';
import { pointsOf } from '@/lib/table-backups/restore-points/store';
import { beginAccepting, resumeAccepting } from '@/lib/testing/case';
import { addUser } from '@/lib/testing/change-control';
import { failed, withClient } from '@/lib/testing/client-context';
import { askNode, withNode } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { newPolicy } from '@/lib/testing/table-backups';
import { logOf, withWorld } from '@/lib/testing/world';
import { addTimePartitions } from '../extend/add-partitions';
import { setRetentionPolicy } from './set-policy';

const DB = 'dfs://market';
let clusterId: string;
let olga: Actor;
let ada: Actor;

const ask = (script: string) => askNode(addresses[0], 8848, script);
const policy = () => withNode(8848, (session) => retentionOf(session, DB), addresses[0]);
const setByHand = (args: string) => ask(`setRetentionPolicy(database("${DB}"), ${args})`);
const rows = async (database = DB) => Number(await ask(`exec count(*) from loadTable("${database}", "t")`));

/** Reviews a request, and returns the function that starts it with that review's consent. */
async function reviewed(kind: Kind, given: object, actor: Actor): Promise<() => Promise<string>> {
  const input = { clusterId, database: DB, ...given };
  const { findings, word } = (await examineIntent({ kind, input }, actor)).review;
  const consent = { accepted: tokensOf(findings), word };
  return async () => ((await startOperation({ kind, input, consent }, actor)) as { runId: string }).runId;
}
const start = async (kind: Kind, given: object, actor: Actor) => (await reviewed(kind, given, actor))();

async function succeeds(runId: string): Promise<void> {
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
}

/** Fails the action's next step, before or after its work. */
function interrupt<A>(action: Action<A>, when: 'before' | 'after'): void {
  const { apply } = action;
  vi.spyOn(action, 'apply').mockImplementationOnce(async (ctx, args) => {
    if (when === 'after') await apply(ctx, args);
    throw new Error('interrupted');
  });
}

withWorld();
const client = withClient();
beforeAll(async () => {
  buildPackage('3.00.2');
  clusterId = await deployStandalone({ pkg: packageOf('3.00.2') });
  olga = await addUser('olga', 'operator');
  ada = await addUser('ada', 'administrator');
  await ask(`t = table(date(now()) - [0, 32, 33, 34, 35, 36, 100] as day, 1..7 as k)
byDay = database("", VALUE, (date(now()) - 100)..(date(now()) + 99))
db = database("${DB}", COMPO, [database("", HASH, [INT, 2]), byDay])
db.createPartitionedTable(t, "t", ["k", "day"]).append!(t)
database("dfs://weeks", RANGE, date(now()) + [-11, -4, 3]).createPartitionedTable(t, "t", "day").append!(t)`);
});
afterEach(() => vi.restoreAllMocks());

test('an operator extends partitions, a resume adds none twice, and the warning clears', async () => {
  const warned = async () => {
    await inspectCluster(clusterId);
    const checks = await storedInspection(clusterId);
    return checks?.find(({ id }) => id === 'partitions')?.findings.map(({ subject }) => subject);
  };
  expect(await warned()).toEqual(['dfs://weeks']);
  interrupt(addTimePartitions, 'after');
  const runId = await start('extend-partitions', { database: 'dfs://weeks' }, olga);
  expect((await ended(runId)).status).toBe('failed');
  await succeeds(await resumeAccepting(runId, olga));
  expect(Number(await ask('size(schema(database("dfs://weeks")).partitionSchema)'))).toBe(3 + 52);
  await ask('loadTable("dfs://weeks", "t").append!(table([date(now()) + 360] as day, [8] as k))');
  expect(await rows('dfs://weeks')).toBe(2);
  expect(await warned()).toEqual([]);
  await succeeds(await start('extend-partitions', {}, olga));
  await expect(start('extend-partitions', {}, olga)).rejects.toThrow('EXTEND-NOTHING');
  expect(await rows()).toBe(7);
});

test('only an administrator sets a retention, whose backup is pinned and whose deletions are no loss', async () => {
  const policyId = await newPolicy(clusterId, { nodeAlias: 'local8848', includeSettings: false });
  const backUp = async () => succeeds(await beginAccepting(tableBackup, { clusterId, policyId }, ada));
  await backUp();
  await expect(start('set-retention', { days: 30 }, olga)).rejects.toThrow('AUTH-FORBIDDEN');
  await succeeds(await start('set-retention', { days: 30 }, ada));
  expect(await policy()).toEqual({ hours: 720, dimension: 1 });
  expect(await pointsOf({ clusterId })).toMatchObject([{ pinned: true }]);
  const conditions = '/opt/dolphindb/server/simulator-chunks.json';
  await onHost(0, `echo '{"retentionCheckMs": 1}' > ${conditions}`);
  await expect.poll(rows, { timeout: 30_000 }).toBe(2);
  await onHost(0, `rm ${conditions}`);
  await backUp();
  expect(rowLosses(await pointsOf({ clusterId }), () => true)).toEqual([]);
});

test('an operator lengthens it unless that deletes, and never overwrites another’s change', async () => {
  await setByHand('720, 1');
  await expect(start('set-retention', { days: 95 }, olga)).rejects.toThrow('AUTH-FORBIDDEN');
  const stale = await reviewed('set-retention', { days: 60 }, olga);
  await setByHand('720, 1, 480');
  await expect(stale()).rejects.toThrow('RETENTION-LENGTHENS');

  interrupt(setRetentionPolicy, 'before');
  const runId = await start('set-retention', { days: 60 }, olga);
  expect((await ended(runId)).status).toBe('failed');
  await setByHand('4800, 1, 480');
  expect(await ended(await resumeAccepting(runId, olga))).toMatchObject({
    error: { code: 'RETENTION-CHANGED' },
  });
  expect((await policy())?.hours).toBe(4800);

  await setByHand('720, 1, 480');
  await succeeds(await resumeAccepting(runId, olga));
  expect(await policy()).toEqual({ hours: 1440, dimension: 1, hoursToCold: 480 });
});

test.each([
  ['set-retention', { days: 30 }, 'RETENTION-DELETES'],
  [
    'drop-partitions',
    { before: new Date(Date.now() - 10 * 86_400_000).toISOString().slice(0, 10) },
    'DROP-PARTITIONS',
  ],
])('the flags from a dry run of %s do not delete a later back-fill', async (name, given, code) => {
  const database = `dfs://late_${code.slice(0, 4)}`;
  await ask(`t = table(date(now()) - [0, 33] as day, 1..2 as k)
database("${database}", VALUE, (date(now()) - 40)..date(now())).createPartitionedTable(t, "t", "day").append!(t)`);
  const request = { clusterId, name, input: { database, ...given } };
  const printedFlags = async () => {
    const dry = client({ 'dry-run': true }, 'administrator');
    await startFromCommand(request, dry);
    return { confirm: database, accept: dry.stderr.join('\n').match(/(?<=^ {2}--accept )\S+/gm) ?? [] };
  };
  const flags = await printedFlags();
  await ask(`loadTable("${database}", "t").append!(table(take(date(now()) - 33, 500) as day, 1..500 as k))`);
  await expect(startFromCommand(request, client(flags, 'administrator'))).rejects.toMatchObject(
    failed(code, 'does not match what is at stake now'),
  );
  expect(await rows(database)).toBe(502);
  const again = client({ ...(await printedFlags()), wait: true }, 'administrator');
  expect(await startFromCommand(request, again)).toMatchObject({ exitCode: 0 });
});
