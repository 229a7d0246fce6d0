import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { processesOf } from '@/e2e/support/hosts';
import { readDataState } from '@/lib/cluster/backup-files/data-state';
import { freshState } from '@/lib/cluster/observe/fresh';
import { probeNote } from '@/lib/cluster/records/probe-notes';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as observed from '@/lib/monitoring/last-known/observed';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { heldCounts } from '@/lib/protocols/dolphindb/chunk-census';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { WRITE_PROBE } from '@/lib/protocols/dolphindb/dfs-path';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import * as queries from '@/lib/protocols/dolphindb/table-probes';
import * as waiting from '@/lib/table-backups/policies/waiting';
import { askNode, createTable, dropTable, script, withNode } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { admin, beginAccepting, deployCluster, withWorld } from '@/lib/testing/world';
import { setWriteProbe } from '../../write-probe';
import { probeReadiness } from '../readiness';
import { probeTables } from './probe';

const SERVER = '/opt/dolphindb/server';
const SOUND = { problems: [], gaps: [] };
const patience = { timeout: 60_000, interval: 100 };
let clusterId = '';
const probe = (full = false) => probeTables(clusterId, { full });
const run = async (verb, aliases?: string[]) =>
  ended(await beginAccepting(operate(verb), { clusterId, aliases }, admin));

withWorld();

describe('a cluster', () => {
  const inChunks = (host: number, command: string) =>
    onHost(host, `cd ${SERVER}/clusterDemo/data/datanode*/storage/CHUNKS && ${command}`);
  const exists = () => script(`existsDatabase("${WRITE_PROBE}")`);
  const edits = () => inChunks(1, 'cat ../CHUNK_METADATA/editlog.0');

  beforeAll(async () => {
    const hosts = addresses.slice(0, 2).map((address, at) => ({ name: `P${at + 1}`, address }));
    const spec = defaultHaSpec(hosts, { ha: false });
    spec.nodes = spec.nodes.filter(({ role }) => role !== 'computenode');
    clusterId = await deployCluster('demo', '/opt/dolphindb', spec);
    for (const name of ['a', 'b', 'c']) await createTable(`dfs://${name}`);
  });

  test('reaches a damaged partition in turn, and reports it until its table is dropped', async () => {
    const before = await edits();
    for (const host of [0, 1]) await inChunks(host, 'rm -r c/7');
    expect(await probe()).toEqual(SOUND);
    for (let round = 0; round < 2; round++)
      expect(await probe()).toMatchObject({
        problems: [{ rule: 'read-failed', names: ['dfs://c/t'] }],
        gaps: [],
      });
    expect(await edits()).toBe(before);
    await dropTable('dfs://c');
    expect(await probe(true)).toEqual(SOUND);
  });

  test('writes once that is turned on, except during a freeze, and leaves nothing behind', async () => {
    await setWriteProbe({ clusterId, enabled: true }, admin);
    vi.spyOn(waiting, 'isFrozen').mockResolvedValueOnce(true);
    expect(await probe()).toMatchObject({ problems: [], gaps: [{ subject: WRITE_PROBE }] });
    expect(await edits()).not.toContain('deck_write_probe');
    expect(await probe()).toEqual(SOUND);
    expect(await edits()).toContain('deck_write_probe');
    expect(await exists()).toBe(false);
    await inChunks(1, 'cd ../CHUNK_METADATA && mv editlog.0 aside && ln -s /dev/full editlog.0');
    expect((await probe()).problems).toMatchObject([
      { rule: 'write-failed', seen: expect.stringContaining('ENOSPC') },
    ]);
    await inChunks(1, 'cd ../CHUNK_METADATA && mv aside editlog.0');
    expect(await probe()).toEqual(SOUND);
  });

  test('leaves the drop to the next round after a write timed out', async () => {
    vi.spyOn(queries, 'writeProbeRow').mockRejectedValueOnce(
      new DdbError('DDB-TIMEOUT', { en: 'late', zh: 'late' }),
    );
    expect(await probe()).toMatchObject({ problems: [], gaps: [{ subject: WRITE_PROBE }] });
    expect(await exists()).toBe(true);
    expect([await probe(), await exists()]).toEqual([SOUND, false]);
  });

  test('does not count what an interrupted probe left as data, and removes it when turned off', async () => {
    const seen = () =>
      Promise.all([
        withNode(8800, readDataState),
        withNode(8802, databaseTree),
        withNode(8802, async (session) => (await heldCounts(session, [], {})).held),
      ]);
    const before = await seen();
    await createTable(WRITE_PROBE);
    expect(await seen()).toEqual(before);
    await setWriteProbe({ clusterId, enabled: false }, admin);
    expect(await probe()).toEqual(SOUND);
    expect(await exists()).toBe(false);
    expect(await db().auditEntry.count({ where: { action: { contains: 'write-probe' } } })).toBe(2);
  });

  test('reports an unreadable table while a data node is stopped, if the other should serve it', async () => {
    await run('stop', ['datanode1']);
    const state = await freshState(await resolveCluster(clusterId));
    const spy = vi.spyOn(observed, 'observedState').mockResolvedValue(state);
    onTestFinished(() => spy.mockRestore());
    expect((await probe(true)).problems).toEqual([]);
    await inChunks(1, 'mv b/7 ../aside');
    expect((await probe(true)).problems).toMatchObject([{ rule: 'read-failed', names: ['dfs://b/t'] }]);
    await inChunks(1, 'mv ../aside b/7');
    expect((await probe(true)).problems).toEqual([]);
  });

  test('takes a stopped data node for a gap, and notices that it returns empty', async () => {
    expect(await probe()).toMatchObject({ problems: [], gaps: [{ subject: 'datanode1' }] });
    await inChunks(0, 'cd ../.. && mv storage unmounted');
    await askNode(addresses[0], 8800, 'startDataNode(["datanode1"])\n1');
    await vi.waitFor(() => askNode(addresses[0], 8802, '1'), patience);
    expect((await probe()).problems).toMatchObject([{ rule: 'databases-missing', names: ['datanode1'] }]);
  });
});

describe('a standalone server', () => {
  const ask = (source: string) => askNode(addresses[2], 8848, `${source}\n1`);
  const create = (name: string) =>
    ask(
      `t = table(1..3 as k)\ndatabase("dfs://${name}", VALUE, 1..3).createPartitionedTable(t, "t", "k").append!(t)`,
    );
  const missing = [{ rule: 'databases-missing', seen: 'dfs://kept', names: ['local8848'] }];

  async function restarts(): Promise<number | undefined> {
    await probeReadiness(clusterId, { full: false });
    return (await probeNote(clusterId, 'starts'))?.[0]?.restarts.length;
  }

  async function crash(meanwhile = 'true'): Promise<void> {
    const pid = async () => (await processesOf(addresses[2]))[0]?.pid;
    await onHost(2, `kill -9 ${await pid()}`);
    await vi.waitUntil(async () => !(await pid()), patience);
    await onHost(2, `cd ${SERVER}; ${meanwhile}; setsid sh startSingle.sh </dev/null >/dev/null 2>&1`);
    await vi.waitFor(() => ask(''), patience);
  }

  beforeAll(async () => {
    clusterId = await deployStandalone({ address: addresses[2] });
    // A start within seconds of a run would count as part of it.
    await db().runStep.updateMany({ data: { endedAt: new Date(Date.now() - 60_000) } });
    for (const name of ['kept', 'dropped']) await create(name);
  });

  test('notices a restart between two rounds, and takes no drop before it for a loss', async () => {
    expect([await restarts(), await probe()]).toEqual([0, SOUND]);
    await ask('dropDatabase("dfs://dropped")');
    await crash();
    expect([await restarts(), await restarts(), await probe()]).toEqual([1, 1, SOUND]);
  });

  test('expects a start after an acknowledged outage', async () => {
    await db().alert.create({
      data: {
        clusterId,
        rule: 'node-down',
        subject: 'local8848',
        severity: 'critical',
        message: {},
        seen: '',
        // Deck knows the last start only to the second.
        acknowledgedAt: new Date(Date.now() + 5000),
      },
    });
    await crash();
    expect(await restarts()).toBe(1);
    await db().alert.deleteMany();
  });

  test('reports an empty start, also without a login, until the files are back', async () => {
    await crash('mv local8848 unmounted');
    await ask('changePwd("123456", "Another-1")');
    expect((await probe()).problems).toMatchObject(missing);
    await crash('rm -r local8848; mv unmounted local8848');
    expect(await probe()).toEqual(SOUND);
  });

  test('reports an empty start until it is confirmed by a restart in Deck', async () => {
    await crash('mv local8848 unmounted');
    for (let round = 0; round < 2; round++) expect((await probe()).problems).toMatchObject(missing);
    expect(await restarts()).toBe(2);
    expect((await run('restart')).status).toBe('succeeded');
    expect([await restarts(), await probe()]).toEqual([2, SOUND]);
  });
});
