import { X509Certificate } from 'node:crypto';
import { afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { makeCertificate } from '@/e2e/simulator/certificates';
import { onNode } from '@/lib/cluster/installations/sessions/old-tables';
import { listCertificates } from '@/lib/cluster/records/certificates';
import { controllersOf } from '@/lib/cluster/records/layout';
import { forgetData } from '@/lib/cluster/records/node-data';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { startNodePolicies } from '@/lib/cluster/records/session-policies';
import { restartMarks } from '@/lib/cluster/revisions/restart-marks';
import { configView } from '@/lib/cluster/revisions/view';
import { startNodesAction } from '@/lib/cluster/rollout/start-nodes';
import { startController } from '@/lib/cluster/rollout/start-process';
import { setEntry } from '@/lib/core/config/edit';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { configure } from '@/lib/operations/configure/operation';
import { review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { databasesBeyond } from '@/lib/protocols/dolphindb/chunk-census';
import { DDB } from '@/lib/protocols/dolphindb/client';
import { registerAction } from '@/lib/runs/registry';
import { resumeAccepting } from '@/lib/testing/case';
import { changeOf } from '@/lib/testing/configured';
import { askNode, createTable } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { admin, beginAccepting, deployCluster, logOf, withWorld } from '@/lib/testing/world';

withWorld();
beforeAll(startNodePolicies);
let clusterId = '';
const run = async (verb, aliases?: string[]) =>
  ended(await beginAccepting(operate(verb), { clusterId, aliases }, admin));

/** Causes a fault once, after every check that comes before the start. */
function atStart(action, fault: () => Promise<unknown>): void {
  registerAction({
    ...action,
    async apply(ctx, args) {
      registerAction(action);
      await fault();
      await action.apply(ctx, args);
    },
  });
}
afterEach(() => {
  registerAction(startNodesAction);
  registerAction(startController);
});

describe('a cluster', () => {
  beforeAll(async () => {
    const hosts = addresses.slice(0, 2).map((address, at) => ({ name: `P${at + 1}`, address }));
    const spec = defaultHaSpec(hosts, { ha: false });
    spec.nodes = spec.nodes.filter(({ role }) => role !== 'computenode');
    clusterId = await deployCluster('demo', '/opt/dolphindb', spec);
    await createTable('dfs://kept');
    await createTable('dfs://dropped');
  });

  test('passes although clients write and drop during the restart', async () => {
    const work =
      'dropDatabase("dfs://dropped")\nloadTable("dfs://kept", "t").append!(table(1..12 as k, 1..12 as v))\n1';
    registerAction({
      ...startNodesAction,
      apply: (ctx, args) => startNodesAction.apply(ctx, args).then(() => askNode(addresses[1], 8802, work)),
    });
    const { id, status, warning } = await run('restart', ['datanode1']);
    expect([status, warning?.code]).toEqual(['succeeded', undefined]);
    expect(await logOf(id)).toContain('read from 1 table');
  });

  test('needs few sessions for a review and a restart, and leaves none open', async () => {
    const connect = vi.spyOn(DDB.prototype, 'connect');
    onTestFinished(() => connect.mockRestore());
    const clients = () => [...new Set(connect.mock.contexts as DDB[])];
    const { nodes } = (await resolveCluster(clusterId)).spec;
    await review(operate('restart'), { clusterId, aliases: ['datanode1'] });
    expect(clients().length).toBeLessThanOrEqual(nodes.length + 2);
    expect((await run('restart', ['datanode1'])).status).toBe('succeeded');
    expect(clients().length).toBeLessThanOrEqual(5 * nodes.length);
    await expect.poll(() => clients().filter(({ connected }) => connected).length).toBe(0);
  });

  test('tells which databases need a node that is down', async () => {
    const [leader] = controllersOf(await resolveCluster(clusterId));
    const beyond = (alias: string) =>
      onNode(clusterId, leader, (session) => databasesBeyond(session, [alias], {}));
    expect([await beyond('datanode2'), await beyond('other')]).toEqual([[], ['dfs://kept']]);
  });

  test('halts at the first node that returns empty, until that is confirmed', async () => {
    const process = () => onHost(1, "ss -ltnp 'sport = 8802' | grep -o 'pid=[0-9]*'");
    const second = await process();
    atStart(startNodesAction, () =>
      onHost(0, 'cd /opt/dolphindb/server/clusterDemo/data/datanode1 && mv storage unmounted'),
    );
    const halted = await run('rolling-restart', ['datanode1', 'datanode2']);
    const error = { code: 'DATA-NODE-INCOMPLETE', seen: 'dfs://kept: 0 of 12 chunks' };
    expect(halted).toMatchObject({ status: 'failed', error });
    expect(await process()).toBe(second);
    expect(await ended(await resumeAccepting(halted.id, admin))).toMatchObject({
      status: 'succeeded',
      warning: error,
    });
  });

  test('keeps a restart mark until the node serves HTTPS, and restarts its agent first', async () => {
    const view = await configView(clusterId, { fresh: true });
    const { key, kind } = view.documents.find(({ alias }) => alias === 'agent2');
    const change = changeOf(view, key, 'enableHTTPS', 'true', { clusterId });
    change.documents[0].text = setEntry(kind, change.documents[0].text, 'publicName', 'p2.example.test');
    const rules = ({ findings }) => findings.map(({ rule }) => rule);
    expect(rules(await review(configure, change))).toContain('V-SEC-01');
    await ended(await beginAccepting(configure, change, admin));
    const restart = (...aliases: string[]) => review(operate('restart'), { clusterId, aliases }).then(rules);
    expect(await restart('datanode2')).toEqual(expect.arrayContaining(['OPERATE-AGENT-FIRST', 'V-SEC-01']));
    expect(await restart('agent2', 'datanode2')).not.toContain('OPERATE-AGENT-FIRST');
    const marked = async () => (await restartMarks(clusterId)).map(({ alias }) => alias);
    expect(await run('restart', ['datanode2'])).toMatchObject({
      status: 'failed',
      error: { code: 'CONFIG-NOT-APPLIED' },
    });
    const aliases = await marked();
    expect(aliases).toEqual(['agent2', 'datanode2']);
    expect(JSON.stringify(await review(operate('rolling-restart'), { clusterId, aliases }))).toMatch(
      /Restart the agents.*Restart the data nodes/,
    );
    expect((await run('restart', aliases)).error).toBeUndefined();
    expect(await marked()).toEqual([]);
  });

  describe('with HTTPS', () => {
    const keys = '/opt/dolphindb/server/clusterDemo/data/agent2/keys';
    const both = ['agent2', 'datanode2'];
    const install = ({ cert, key }) =>
      onHost(1, `cd ${keys}; echo '${cert}' > server.crt; echo '${key}' > serverPrivate.key`);
    const asked = async (aliases: string[]) =>
      (await review(operate('restart'), { clusterId, aliases })).findings.filter(({ rule }) =>
        rule.endsWith('CERTIFICATE'),
      );
    const pinned = async () =>
      (await listCertificates(clusterId)).find(({ alias }) => alias === 'datanode2')?.trusted;

    test('checks the agent’s certificate before a data node restarts', async () => {
      expect(await asked(both)).toEqual([]);
      const { cert, key } = makeCertificate('p2.example.test');
      await install({ cert: cert.slice(0, 200), key });
      expect(await asked(['datanode2'])).toMatchObject([{ rule: 'START-CERTIFICATE' }]);
    });

    test('asks once about a renewed certificate, and then trusts it', async () => {
      const renewed = makeCertificate('p2.example.test');
      const fingerprint = new X509Certificate(renewed.cert).fingerprint256;
      await install(renewed);
      expect(await asked(both)).toMatchObject([
        { rule: 'START-NEW-CERTIFICATE', seen: expect.stringContaining(fingerprint) },
      ]);
      expect((await run('restart', both)).error).toBeUndefined();
      expect(await pinned()).toMatchObject({ fingerprint });
      expect(await asked(both)).toEqual([]);
    });

    test('trusts the certificate that a node makes for itself, once that is confirmed', async () => {
      await onHost(1, `cd ${keys}; rm server.crt serverPrivate.key`);
      expect((await run('restart', both)).error).toBeUndefined();
      const made = new X509Certificate(await onHost(1, `cat ${keys}/server.crt`));
      expect(await pinned()).toMatchObject({ fingerprint: made.fingerprint256 });
      expect(await asked(both)).toEqual([]);
    });
  });
});

test('a start on an older copy fails, although Deck saw neither the table nor the stop', async () => {
  clusterId = await deployStandalone({ address: addresses[2] });
  const ask = (script: string) => askNode(addresses[2], 8848, script);
  const inHome = (command: string) => onHost(2, `cd /opt/dolphindb/server/local8848 && ${command}`);
  const stop =
    'p=$(ss -Hltnp sport = :8848 | grep -oPm1 "(?<=pid=)[0-9]+"); kill $p; while [ -e /proc/$p/exe ]; do sleep 0.1; done';
  const tables = [...'abcdefg'].map((name) => `db.createPartitionedTable(t, "${name}", "k").append!(t)`);
  await ask(['t = table(1..3 as k)', 'db = database("dfs://many", VALUE, 1..3)', ...tables, '1'].join('\n'));
  await inHome('cp -a storage /tmp/older');
  await ask('loadTable("dfs://many", "g").append!(table([3] as k)); 1');
  await inHome(`${stop}; mv storage /tmp/latest; mv /tmp/older storage`);
  const error = { code: 'DATA-UNREADABLE', seen: expect.stringMatching(/^dfs:\/\/many\/g: /) };
  const failed = await run('start');
  expect(failed).toMatchObject({ status: 'failed', error });
  expect(await ended(await resumeAccepting(failed.id, admin))).toMatchObject({
    status: 'succeeded',
    warning: error,
  });

  await inHome(stop);
  expect(await run('start')).toMatchObject({ status: 'succeeded', warning: error });
  await run('stop');
  await inHome('rm -r storage; mv /tmp/latest storage');
  const { status, warning } = await run('start');
  expect([status, warning?.code]).toEqual(['succeeded', undefined]);
  expect(Number(await ask('exec count(*) from loadTable("dfs://many", "g")'))).toBe(4);
});

test('a standalone server that an earlier run stopped does not pass without its databases', async () => {
  const create =
    't = table(1..3 as k)\ndatabase("dfs://a", VALUE, 1..3).createPartitionedTable(t, "t", "k").append!(t)\n1';
  await askNode(addresses[2], 8848, create);
  await run('stop');
  atStart(startController, () => onHost(2, 'cd /opt/dolphindb/server && mv local8848 unmounted'));
  expect(await run('start')).toMatchObject({ status: 'failed', error: { code: 'DATA-METADATA-LOST' } });
  // Without its record of the directories, only the counts tell Deck that the loss lasts.
  await forgetData(clusterId, ['local8848']);
  expect(await run('restart')).toMatchObject({ status: 'failed', error: { code: 'DATA-METADATA-LOST' } });
});
