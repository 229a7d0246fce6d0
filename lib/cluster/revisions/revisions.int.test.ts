import { describe, expect, test } from 'vitest';
import { Client } from '@/e2e/simulator/testing/client';
import { joiningAccount } from '@/lib/cluster/installations/sessions/confirm-account';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { tokensOf } from '@/lib/core/findings/consent';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { adoptDrift } from '@/lib/operations/configure/adopt-drift';
import { setOnline } from '@/lib/operations/configure/online';
import { configure } from '@/lib/operations/configure/operation';
import { readBack } from '@/lib/operations/configure/read-back';
import { begin, review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { findLeader } from '@/lib/protocols/dolphindb/leader';
import { registerAction } from '@/lib/runs/registry';
import {
  apply,
  applyChange,
  CONFIG,
  changeOf,
  documentIn,
  file,
  groupLines,
  id,
  leader,
  reviewChange,
  sites,
  view,
  withDeployed,
} from '@/lib/testing/configured';
import { createTable } from '@/lib/testing/data';
import { killController, startController } from '@/lib/testing/faults';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { crash, onHost, until } from '@/lib/testing/ssh/sandbox';
import { beginAccepting, bert, logOf } from '@/lib/testing/world';
import { checkDrift } from './drift';
import { getRevision, listRevisions, revertTo } from './history';
import { restartMarks } from './restart-marks';

const controllersUp = (count: number) =>
  until(
    async () => (await findLeader(sites)).controllers.filter(({ reachable }) => reachable).length === count,
    `${count} controllers`,
  );

withDeployed(sandboxSpec({ dataNodes: 3, computeNodes: 1 }));

describe('the configuration of a high-availability cluster', () => {
  test('is read from the leader and from every host, and its first revision is what the deployment wrote', async () => {
    const now = await view();
    expect(now.revision).toBe(1);
    expect(now.documents.map(({ key, source, problem }) => [key, source, problem])).toEqual([
      ['cluster.cfg', 'group', undefined],
      ['cluster.nodes', 'group', undefined],
      ...[1, 2, 3].flatMap((n) => [
        [`controller.cfg:controller${n}`, 'file', undefined],
        [`agent.cfg:agent${n}`, 'file', undefined],
      ]),
    ]);
    const first = await getRevision(id, 1);
    for (const { key, text } of first.documents) expect(documentIn(now, key).text).toBe(text);
    expect((await checkDrift(id)).items).toEqual([]);
  });

  test('requires the password of the cluster’s account to add nodes on new hosts', async () => {
    const cluster = await resolveCluster(id);
    const code = (password: string) =>
      joiningAccount(cluster, [{ host: '10.0.0.99' }], password).then(
        (account) => account?.password && 'taken',
        (error: { code: string }) => error.code,
      );
    expect([await code('guessed'), await code('123456')]).toEqual(['DDB-AUTH', 'taken']);
  });

  test('is changed through the leader, which marks only the affected nodes for restart and updates the stored spec', async () => {
    const change = changeOf(await view(), 'cluster.cfg', 'datanode%.workerNum', '6');
    const { against, restart, diffs } = await reviewChange(change);
    expect(against).toEqual([]);
    expect(restart.map(({ alias }) => alias).sort()).toEqual(['datanode1', 'datanode2', 'datanode3']);
    expect(diffs).toMatchObject([{ key: 'cluster.cfg', places: [{ group: true }] }]);
    const { run, revision } = await apply(change);
    expect(run).toMatchObject({ status: 'succeeded' });
    expect(await groupLines()).toContain('datanode%.workerNum=6');
    expect((await restartMarks(id)).map(({ alias }) => alias)).toEqual([
      'datanode1',
      'datanode2',
      'datanode3',
    ]);
    expect(await listRevisions(id)).toMatchObject([
      { number: revision, status: 'applied', author: 'anna' },
      { number: 1 },
    ]);
    const cluster = await db().cluster.findUniqueOrThrow({ where: { id } });
    expect(ClusterSpec.parse(cluster.spec).nodeSettings).toContainEqual({
      qualifier: 'datanode%',
      name: 'workerNum',
      value: '6',
    });
    expect((await checkDrift(id)).items).toEqual([]);
  });

  test('rejects a change that modifies nothing', async () => {
    const now = await view();
    const documents = now.documents.map(({ key, text, hash }) => ({ key, text, baseHash: hash }));
    await expect(
      applyChange({ clusterId: id, documents, note: '', restart: 'later' }, anna),
    ).rejects.toMatchObject({ code: 'CONFIG-UNCHANGED' });
  });

  test('rejects a change that introduces an error, and writes nothing', async () => {
    const before = await groupLines();
    const change = changeOf(await view(), 'cluster.cfg', 'maxMemSize', 'much');
    expect((await reviewChange(change)).against).toMatchObject([{ rule: 'CONFIG-FINDINGS' }]);
    await expect(applyChange(change, anna)).rejects.toMatchObject({ code: 'CONFIG-FINDINGS' });
    expect(await groupLines()).toEqual(before);
  });

  test('applies a change to one file, backs up the old file and preserves every other line byte for byte', async () => {
    await onHost(1, `printf '# by hand\\nstrange.parameter = 7\\n' >>${CONFIG}/controller.cfg`);
    await checkDrift(id);
    await adoptDrift({ clusterId: id, note: '' }, anna);
    const before = await file(1, 'controller.cfg');
    const { run } = await apply(changeOf(await view(), 'controller.cfg:controller2', 'workerNum', '7'));
    expect(run.status).toBe('succeeded');
    expect(await file(1, 'controller.cfg')).toBe(before.replace(/workerNum=\d+/, 'workerNum=7'));
    expect(await onHost(1, `cat ${CONFIG}/.deck-backup/*/controller.cfg`)).toBe(before);
    expect((await restartMarks(id)).map(({ alias }) => alias)).toContain('controller2');
  });

  test('reverts to an earlier revision as an ordinary change', async () => {
    const back = await revertTo(id, 1, 'zh');
    if (back.way !== 'documents') throw new Error('the nodes have not changed');
    const { change } = back;
    expect(change.documents.map(({ key }) => key)).toEqual(['cluster.cfg', 'controller.cfg:controller2']);
    const { run } = await apply(change);
    expect(run.status).toBe('succeeded');
    expect(await groupLines()).not.toContain('datanode%.workerNum=6');
    expect((await listRevisions(id))[0]).toMatchObject({ kind: 'revert', revertOf: 1, status: 'applied' });
  });

  test('reports a conflict to the second of two concurrent editors, and merges non-conflicting changes', async () => {
    const begun = await view();
    const first = changeOf(begun, 'cluster.cfg', 'workerNum', '8');
    const second = changeOf(begun, 'cluster.cfg', 'maxConnections', '600');
    expect((await apply(first)).run.status).toBe('succeeded');
    await expect(applyChange(second, bert)).rejects.toMatchObject({ code: 'CONFIG-CONFLICT' });
    const { conflicts } = await reviewChange(second);
    expect(conflicts).toMatchObject([{ key: 'cluster.cfg', entries: [], by: { author: 'anna' } }]);
    const [{ merged = '', theirsHash } = { theirsHash: '' }] = conflicts;
    const { run } = await apply({
      ...second,
      documents: [{ key: 'cluster.cfg', text: merged, baseHash: theirsHash }],
    });
    expect(run.status).toBe('succeeded');
    expect(await groupLines()).toEqual(expect.arrayContaining(['workerNum=8', 'maxConnections=600']));
    const third = await reviewChange(changeOf(begun, 'cluster.cfg', 'workerNum', '9'));
    expect(third.conflicts[0]).toMatchObject({ entries: [{ name: 'workerNum', mine: '9', theirs: '8' }] });
    expect(third.conflicts[0]?.merged).toBeUndefined();
  });

  test('is saved while a controller is down', async () => {
    const down = ((await leader()).at + 1) % 3;
    await killController(down);
    const { run } = await apply(changeOf(await view(), 'cluster.cfg', 'maxConnections', '601'));
    expect(run.status).toBe('succeeded');
    expect(await groupLines()).toContain('maxConnections=601');
    await startController(down);
    await controllersUp(3);
  });

  test('is confirmed by the new leader when the leader dies between save and read back', async () => {
    let killed = -1;
    registerAction({
      ...readBack,
      apply: async (ctx, args) => {
        if (killed < 0) {
          killed = (await leader()).at;
          await killController(killed);
        }
        await readBack.apply(ctx, args);
      },
    });
    const runId = await applyChange(changeOf(await view(), 'cluster.cfg', 'maxConnections', '602'), anna);
    const run = await ended(runId);
    registerAction(readBack);
    expect(run.status).toBe('succeeded');
    const now = await leader();
    expect(now.at).not.toBe(killed);
    expect(await logOf(runId)).toContain(`confirmed by controller${now.at + 1}`);
    await startController(killed);
    await controllersUp(3);
  });

  test('can be changed online in running nodes without changing any config file', async () => {
    const online = {
      clusterId: id,
      aliases: ['datanode1', 'datanode2'],
      name: 'maxConnections',
      value: '777',
    };
    expect((await ended(await beginAccepting(setOnline, online, anna))).status).toBe('succeeded');
    const client = await Client.connect(`${addresses[0]}:8802`);
    expect(await client.ask('getConfig', ['maxConnections'])).toBe('777');
    client.close();
    expect((await checkDrift(id)).items).toEqual([]);
    await expect(
      beginAccepting(setOnline, { ...online, name: 'workerNum', value: '3' }, anna),
    ).rejects.toMatchObject({ code: 'CONFIG-ONLINE-REFUSED' });
  });

  test('restarts only the affected nodes on request, and clears their restart marks', async () => {
    const start = (host: number, alias: string) => onHost(host, `pgrep -f 'localSite [^ ]*:${alias} '`);
    const before = [await start(0, 'computenode1'), await start(0, 'datanode1')];
    const { run } = await apply(
      changeOf(await view(), 'cluster.cfg', 'computenode1.workerNum', '3', { restart: 'rolling' }),
    );
    expect(run.status).toBe('succeeded');
    expect(await start(0, 'computenode1')).not.toBe(before[0]);
    expect(await start(0, 'datanode1')).toBe(before[1]);
    await checkDrift(id);
    expect((await restartMarks(id)).map(({ alias }) => alias)).not.toContain('computenode1');
  });

  test('requires typed confirmation to restart a node that holds the only replica of some data', async () => {
    await createTable('dfs://lone');
    await onHost(1, crash("pgrep -f 'localSite [^ ]*:datanode2 '"));
    const asked = async () => changeOf(await view(), 'cluster.cfg', 'datanode1.workerNum', '3');
    const rolling = async () => ({ ...(await asked()), restart: 'rolling' as const });
    const lone = async () =>
      (await reviewChange(await rolling())).against.find(({ rule }) => rule === 'OPERATE-LAST-REPLICA');
    await until(async () => (await lone()) !== undefined, 'the leader has noticed');
    const { findings, word } = await review(configure, await rolling());
    expect(word).toBe('datanode1');
    expect((await reviewChange(await asked())).against).toEqual([]);
    const before = (await listRevisions(id)).length;
    const accepted = tokensOf(findings);
    const attempt = async (typed?: string) =>
      begin(configure, await rolling(), { accepted, word: typed }, anna);
    await expect(attempt()).rejects.toMatchObject({ code: 'OPERATE-LAST-REPLICA' });
    expect(await listRevisions(id)).toHaveLength(before);
    expect((await ended(await attempt('datanode1'))).status).toBe('succeeded');
  });

  test('falls back to the stored copy, with the reason, and blocks changes while no controller responds', async () => {
    for (const host of [0, 1, 2]) await killController(host);
    const now = await view();
    const { source, problem, text } = documentIn(now, 'cluster.cfg');
    expect({ source, problem: problem?.en }).toMatchObject({
      source: 'stored',
      problem: expect.stringContaining('Cannot read the configuration from any controller'),
    });
    expect(text).toContain('computenode1.workerNum=3');
    expect((await reviewChange(changeOf(now, 'cluster.cfg', 'workerNum', '2'))).against).toHaveLength(1);
  });
});
