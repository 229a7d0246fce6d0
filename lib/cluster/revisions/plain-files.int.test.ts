// @needs hosts=1

import { beforeAll, describe, expect, test } from 'vitest';
import { Client } from '@/e2e/simulator/testing/client';
import type { ConfigChange } from '@/lib/core/config/document';
import { addEntry, setEntry } from '@/lib/core/config/edit';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { adoptDrift } from '@/lib/operations/configure/adopt-drift';
import { configure } from '@/lib/operations/configure/operation';
import { begin, review } from '@/lib/operations/operation';
import { nodes } from '@/lib/operations/scaling/operation';
import { findLeader } from '@/lib/protocols/dolphindb/leader';
import { createRun } from '@/lib/runs/create';
import { planDeploy } from '@/lib/testing/case';
import { killController, startController } from '@/lib/testing/faults';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses, deployInput } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { beginAccepting, deployCluster, withNodesWorld } from '@/lib/testing/world';
import { clusterFindings } from './cluster-findings';
import { checkDrift } from './drift';
import { clearRestartMarks, restartMarks } from './restart-marks';
import { newestApplied } from './store';
import { configView } from './view';

const CONFIG = '/opt/dolphindb/server/clusterDemo/config';
const spec = defaultHaSpec([{ name: 'P1', address: addresses[0] ?? '' }], { ha: false });
const input = (id: string) => deployInput({ id, name: 'solo', installDir: '/opt/dolphindb', spec });

let id: string;

const raw = (name: string) => onHost(0, `base64 -w0 ${CONFIG}/${name}`);
const onDisk = async (name: string) => Buffer.from(await raw(name), 'base64').toString();
const allFiles = () => Promise.all(['cluster.cfg', 'cluster.nodes', 'controller.cfg', 'agent.cfg'].map(raw));
const view = () => configView(id, { fresh: true });

async function edit(
  key: string,
  name: string,
  value: string,
  more: Partial<ConfigChange> = {},
): Promise<ConfigChange> {
  const document = (await view()).documents.find((each) => each.key === key)!;
  const text = setEntry(document.kind, document.text, name, value);
  return {
    clusterId: id,
    documents: [{ key, text, baseHash: document.hash }],
    note: '',
    restart: 'later',
    ...more,
  };
}

const applyChange = (change: ConfigChange) => begin(configure, change, { accepted: [] }, anna);
const apply = async (change: ConfigChange) => ended(await applyChange(change));

async function deployAgain(): Promise<void> {
  const plan = planDeploy({ ...input(id), documents: (await newestApplied(id))?.documents });
  const writing = { ...plan, stages: plan.stages.filter(({ key }) => key === 'configure') };
  const run = await ended(await createRun({ clusterId: id, kind: 'deploy', plan: writing, actor: anna }));
  expect(run).toMatchObject({ status: 'succeeded' });
}

withNodesWorld();
beforeAll(async () => {
  id = await deployCluster('solo', '/opt/dolphindb', spec);
});

describe('the configuration of a cluster without high availability', () => {
  test('is stored in plain files; a change keeps comments, spacing and a missing final newline, and saves the old file', async () => {
    const controller = spec.nodes.find(({ role }) => role === 'controller')!;
    expect((await view()).documents.every(({ source }) => source === 'file')).toBe(true);
    await onHost(
      0,
      `printf '# by hand\\r\\n\\nodd.parameter = 7\\nlogLevel  =  INFO ' >>${CONFIG}/cluster.cfg`,
    );
    await checkDrift(id);
    await adoptDrift({ clusterId: id, note: '' }, anna);
    const before = await onDisk('cluster.cfg');
    const run = await apply(await edit('cluster.cfg', 'workerNum', '6'));
    expect(run).toMatchObject({ status: 'succeeded' });
    const after = await onDisk('cluster.cfg');
    expect(after).toBe(before.replace(/^workerNum=\d+/m, 'workerNum=6'));
    expect(after.endsWith('logLevel  =  INFO ')).toBe(true);
    expect(await onHost(0, `base64 -w0 ${CONFIG}/.deck-backup/*/cluster.cfg`)).toBe(
      Buffer.from(before).toString('base64'),
    );
    const client = await Client.connect(`${addresses[0]}:${controller.port}`);
    expect(await client.ask('loadClusterNodesConfigs')).toContain('workerNum=6');
    client.close();
    expect(await onDisk('cluster.cfg')).toBe(after);
  });

  test('keeps the existing rows and comments of cluster.nodes when a row is added', async () => {
    await onHost(0, `sed -i '1a # our nodes' ${CONFIG}/cluster.nodes`);
    await adoptDrift({ clusterId: id, note: '' }, anna);
    const before = await onDisk('cluster.nodes');
    const key = 'cluster.nodes';
    const document = (await view()).documents.find((each) => each.key === key)!;
    const address = addresses[0];
    const text = addEntry(key, document.text, `${address}:8899:datanode99`, 'datanode');
    const run = await apply({
      clusterId: id,
      documents: [{ key, text, baseHash: document.hash }],
      note: '',
      restart: 'later',
    });
    expect(run).toMatchObject({ status: 'succeeded' });
    expect(await onDisk('cluster.nodes')).toBe(`${before}${address}:8899:datanode99,datanode\n`);
    expect((await view()).nodes.map(({ alias }) => alias)).toContain('datanode99');
    expect((await checkDrift(id)).items).toEqual([]);
  });

  test('can be changed while the controller is down, and the controller starts afterwards', async () => {
    await killController(0);
    const run = await apply(await edit('cluster.cfg', 'workerNum', '7'));
    expect(run).toMatchObject({ status: 'succeeded' });
    expect(await onDisk('cluster.cfg')).toContain('workerNum=7');
    await startController(0);
    const controller = spec.nodes.find(({ role }) => role === 'controller')!;
    const site = { host: controller.host, port: controller.port };
    const up = async () =>
      (await findLeader([site])).nodes.filter(({ online }) => online).length === spec.nodes.length;
    await until(up, 'the controller and its nodes');
  });

  test('is rewritten by a redeployment without losing changes made since the first deployment', async () => {
    const before = await allFiles();
    await onHost(0, `printf 'mode=controller\\n' >${CONFIG}/controller.cfg`);
    await deployAgain();
    expect(await allFiles()).toEqual(before);
  });

  test('needs no restart for a change that is also applied online', async () => {
    const aliases = (await restartMarks(id)).map(({ alias }) => alias);
    for (const alias of aliases) await clearRestartMarks(id, alias, new Date());
    expect(await restartMarks(id)).toEqual([]);
    const change = await edit('cluster.cfg', 'maxConnections', '640', { online: true });
    expect((await review(configure, change)).shown?.restart).toEqual([]);
    // Left to decide, Deck passes over the node that does not respond.
    const decided = await review(configure, { ...change, online: 'auto' });
    expect(decided.shown?.restart.map(({ alias }) => alias)).toEqual(['datanode99']);
    const run = await apply(change);
    expect(run).toMatchObject({ status: 'succeeded' });
    const client = await Client.connect(`${addresses[0]}:8802`);
    expect(await client.ask('getConfig', ['maxConnections'])).toBe('640');
    client.close();
    expect((await restartMarks(id)).map(({ alias }) => alias)).not.toContain('datanode1');

    const lower = await review(
      configure,
      await edit('cluster.cfg', 'maxConnections', '100', { online: 'auto' }),
    );
    expect(lower.shown?.restart.map(({ alias }) => alias)).toContain('datanode1');
    expect(lower.findings.map(({ rule }) => rule)).not.toContain('CONFIG-NOT-ONLINE');
  });

  test('keeps GBK comments, permissions and a symbolic link through a change and a redeployment', async () => {
    const real = '/opt/dolphindb/agent.real';
    await onHost(
      0,
      `cd ${CONFIG}; printf '# \\262\\342\\312\\324 \\377\\n' >>agent.cfg; mv agent.cfg ${real}; chmod 640 ${real}; ln -s ${real} agent.cfg`,
    );
    const bytes = async () => Buffer.from(await raw('agent.cfg'), 'base64').toString('latin1');
    const before = await bytes();
    const key = 'agent.cfg:agent1';
    expect((await view()).documents.find((each) => each.key === key)).toMatchObject({
      encoding: 'gb18030',
      text: expect.stringContaining('# 测试'),
    });
    expect(await apply(await edit(key, 'workerNum', '3'))).toMatchObject({ status: 'succeeded' });
    const after = before.replace(/^workerNum=\d+/m, 'workerNum=3');
    expect(await bytes()).toBe(after);
    expect(await onHost(0, `readlink ${CONFIG}/agent.cfg; stat -c %a ${real}`)).toBe(`${real}\n640`);
    expect(await checkDrift(id)).toMatchObject({ items: [], problems: [] });
    await onHost(0, `sed -i s/^workerNum=3/workerNum=9/ ${real}`);
    await deployAgain();
    expect(await bytes()).toBe(after);
  });

  test('keeps its comments when the controller rewrites cluster.nodes for a new node', async () => {
    await onHost(0, `sed -i '1a # \\xb2\\xe2\\xca\\xd4' ${CONFIG}/cluster.nodes ${CONFIG}/cluster.cfg`);
    await adoptDrift({ clusterId: id, note: '' }, anna);
    const bytes = async (name: string) => Buffer.from(await raw(name), 'base64').toString('latin1');
    const rows = await bytes('cluster.nodes');
    const settings = await bytes('cluster.cfg');
    expect(rows).toContain('# \xb2\xe2\xca\xd4\n');
    const node = { alias: 'extra', role: 'computenode' as const, host: addresses[0] ?? '', port: 8820 };
    const input = nodes.input.parse({
      clusterId: id,
      hosts: [],
      add: [node],
      remove: [],
      start: false,
      restart: 'later',
      note: '',
    });
    expect(await ended(await beginAccepting(nodes, input, anna))).toMatchObject({ status: 'succeeded' });
    expect(await bytes('cluster.nodes')).toBe(`${rows}${node.host}:8820:extra,computenode\n`);
    expect(await bytes('cluster.cfg')).toBe(settings);
    expect(await onHost(0, `base64 -w0 ${CONFIG}/.deck-comments/cluster.nodes.*`)).toBe(
      Buffer.from(rows, 'latin1').toString('base64'),
    );
    expect((await checkDrift(id)).items).toEqual([]);
  });

  test('reports an unparsable line consistently in the drift check, on the Config page and among the findings', async () => {
    await onHost(0, `sed -i '2i workerNum＝4' ${CONFIG}/controller.cfg`);
    expect((await checkDrift(id)).problems).toMatchObject([
      { en: expect.stringMatching(/line 2 of .*controller\.cfg.*U\+FF1D/) },
    ]);
    const findings = await clusterFindings(id);
    const shown = await review(configure, { clusterId: id, documents: [], note: '', restart: 'later' });
    const errors = shown.shown?.findings.filter(({ severity }) => severity === 'error');
    expect(errors).toContainEqual(expect.objectContaining({ file: 'controller.cfg:controller1', line: 2 }));
    expect(findings.filter(({ severity }) => severity === 'error').length).toBe(errors?.length);
  });
});
