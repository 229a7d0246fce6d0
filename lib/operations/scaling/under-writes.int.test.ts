import { beforeAll, expect, test, vi } from 'vitest';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { configView } from '@/lib/cluster/revisions/view';
import { quote } from '@/lib/core/commands/quote';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { operate } from '@/lib/operations/start-stop/operation';
import { gatherCluster } from '@/lib/operations/upgrade/checks/gather-cluster';
import { db } from '@/lib/platform/db/client';
import { chunkState, surveyChunks } from '@/lib/protocols/dolphindb/chunks';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { readRemote } from '@/lib/protocols/ssh/files';
import { runCommand } from '@/lib/protocols/ssh/queries';
import { changeOf } from '@/lib/testing/configured';
import { createTable, rowsIn, script, steadyWrites } from '@/lib/testing/data';
import { buildPackage, packageOf, sandboxVersion } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, everywhere } from '@/lib/testing/sandbox';
import { admin, beginAccepting, deployCluster, giveProgram, withNodesWorld } from '@/lib/testing/world';
import { configure } from '../configure/operation';
import { dryRun, review, reviewing } from '../operation';
import { upgrade } from '../upgrade/operation';
import { nodes } from './operation';

vi.mock('@/lib/protocols/ssh/files', { spy: true });
vi.mock('@/lib/protocols/ssh/queries', { spy: true });

const server = '/opt/dolphindb/server';
const hosts = addresses.slice(0, 3).map((address, at) => ({ name: `P${at + 1}`, address }));
const PARTITIONS = 1100;
let id: string;

const conditions = (wanted: object) =>
  everywhere(`cd ${server} && echo ${quote(JSON.stringify(wanted))} > next && mv next simulator-chunks.json`);
const onLeader = async <T>(ask: (session: DdbSession) => Promise<T>) =>
  onLeaderOf(await resolveCluster(id), 10_000, ask);
const removal = () => ({
  clusterId: id,
  hosts: [],
  add: [],
  remove: ['datanode3'],
  start: true,
  restart: 'later' as const,
  note: '',
});

/** Returns the commands and file reads that reach the hosts during `work`, each with its host. The only user here is root. */
async function questionsOf(work: () => Promise<unknown>): Promise<string[]> {
  const commands = vi.mocked(runCommand).mockClear();
  const files = vi.mocked(readRemote).mockClear();
  await work();
  return [
    ...commands.mock.calls.map(([link, command]) => `${link.address} ${command}`),
    ...files.mock.calls.map(([link, , path]) => `${link.address} read ${path}`),
  ];
}

const repeatsIn = (questions: string[]): string[] =>
  questions.filter((each, at) => questions.indexOf(each) < at);
const isListing = (question: string): boolean => question.includes('BOOT-ID');
/** It lists the processes together with the files that they use, and again if it finds a user. */
const isForBystanders = (question: string): boolean => question.includes('USES ');

withNodesWorld();
beforeAll(async () => {
  id = await deployCluster('busy', '/opt/dolphindb', defaultHaSpec(hosts, { computeNodesPerHost: 0 }));
  await giveProgram(id);
  await everywhere(`echo 0 > ${server}/simulator-recovery-ms`);
  await createTable('dfs://live');
});

test('a review and its dry run ask no host the same question twice, and the next review asks again', async () => {
  const next = sandboxVersion.replace(/\d+$/, (last) => String(Number(last) + 1));
  buildPackage(next);
  const { fileName, sha256 = null } = packageOf(next);
  await db().package.create({
    data: { id: next, version: next, fileName, sha256, source: 'upload', createdBy: 'anna' },
  });
  const view = await configView(id, { fresh: true });
  const change = changeOf(view, 'cluster.cfg', 'workerNum', '3', { clusterId: id, restart: 'rolling' });
  const dryRuns = {
    restart: () => dryRun(operate('restart'), { clusterId: id, aliases: ['datanode1'] }),
    'rolling restart': () => dryRun(operate('rolling-restart'), { clusterId: id }),
    upgrade: () => dryRun(upgrade, { clusterId: id, packageId: next, method: 'own' }),
    'configuration change': () => dryRun(configure, change),
  };
  for (const [name, work] of Object.entries(dryRuns)) {
    const questions = (await questionsOf(work)).filter((each) => !isForBystanders(each));
    expect.soft(repeatsIn(questions), name).toEqual([]);
    const listed = questions.filter(isListing).map((each) => each.split(' ')[0]);
    expect.soft(repeatsIn(listed), `${name}: one listing for each host`).toEqual([]);
    expect.soft(listed, `${name}: nothing is kept`).toContain(addresses[0]);
  }
});

test.each(['stale', 'corrupted'])(
  'a data node cannot be removed while a remaining replica is %s',
  async (how) => {
    await conditions({ [how]: { datanode1: '/live/' } });
    const { findings } = await review(nodes, removal());
    expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(['SETUP-REPLICAS-DAMAGED']);
  },
);

test('no rows are lost when one data node restarts and another is removed under continuous writes', async () => {
  await script(`db = database("dfs://history", VALUE, 1..${PARTITIONS})
t = table(1..${PARTITIONS} as k, 1..${PARTITIONS} as v)
db.createPartitionedTable(t, "t", "k").append!(t)`);
  await conditions({ writeMs: 1000 });
  const writer = steadyWrites('dfs://live');
  await expect
    .poll(async () => (await onLeader((session) => surveyChunks(session, []))).writes)
    .toHaveLength(12);
  expect((await onLeader(chunkState)).chunks).toBeGreaterThan(PARTITIONS);
  expect((await gatherCluster(await resolveCluster(id))).chunks).toMatchObject({ incomplete: 0 });

  // The review is still open, but the run must not get its answers.
  await reviewing(async () => {
    const restart = operate('rolling-restart');
    const input = { clusterId: id, aliases: ['datanode1'] };
    const listing = (await questionsOf(() => review(restart, input))).find(
      (each) => isListing(each) && !isForBystanders(each) && each.startsWith(addresses[0]),
    );
    const inRun = await questionsOf(async () => {
      expect((await ended(await beginAccepting(restart, input, admin))).error).toBeUndefined();
    });
    expect(inRun).toContain(listing);
  });
  const { findings } = await review(nodes, removal());
  expect(findings.map(({ rule }) => rule)).toEqual(
    expect.arrayContaining(['SETUP-REPLICAS-BUSY', 'SETUP-REPLICAS-VERSION']),
  );
  expect((await ended(await beginAccepting(nodes, removal(), admin))).error).toBeUndefined();

  await writer.end();
  expect([await rowsIn('dfs://history'), await rowsIn('dfs://live')]).toEqual([
    PARTITIONS,
    12 * (writer.writes + 1),
  ]);
});
