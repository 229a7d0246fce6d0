import { beforeAll, expect, test } from 'vitest';
import { changedSpec } from '@/lib/core/topology/change-nodes';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { nodesOf } from '@/lib/core/topology/nodes';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { findLeader } from '@/lib/protocols/dolphindb/leader';
import { cancelRun } from '@/lib/runs/cancel';
import { registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { askNode } from '@/lib/testing/data';
import { outcome } from '@/lib/testing/outcome';
import { ended, untilStopped } from '@/lib/testing/runs/plans';
import { addresses, everywhere } from '@/lib/testing/sandbox';
import { crash, fault, onHost } from '@/lib/testing/ssh/sandbox';
import {
  admin,
  beginAccepting,
  deployCluster,
  giveProgram,
  logOf,
  withNodesWorld,
} from '@/lib/testing/world';
import { planOf, review } from '../operation';
import { moveNodeData } from './move-node-data';
import { nodes } from './operation';
import { replaceFiles } from './replace-files';
import { setupView } from './view';

const [first, ...others] = addresses.slice(0, 3).map((address, at) => ({ name: `P${at + 1}`, address }));
const plain = defaultHaSpec(first ? [first] : [], { controllers: 3, dataNodesPerHost: 4 });
const one = {
  ...plain,
  // The simulator pairs nodes by name, so the two that stay share their chunks.
  nodes: plain.nodes.map((node) => (node.alias === 'node4' ? { ...node, alias: 'node1b' } : node)),
  nodeSettings: [...plain.nodeSettings, { name: 'startup', value: '/opt/site/startup.dos' }],
};
const nothing = { hosts: [], add: [], remove: [] };
const nodeChange = withMoves(one, nothing, {
  aliases: ['controller2', 'controller3', 'node2', 'node3'],
  hosts: others,
});
const three = changedSpec(one, nodeChange);
const data = '/opt/dolphindb_1/server/clusterDemo/data';
const startup = '/opt/site/startup.dos';
const inServer = ['plugins/own/PluginOwn.txt', 'modules/own.dos', 'marketHoliday/OWN.csv', 'dolphindb.dos'];
const custom = [startup, ...inServer.map((name) => `/opt/dolphindb_1/server/${name}`)];
let id: string;

async function ask(spec: ClusterSpec, alias: string, script: string): Promise<unknown> {
  const node = spec.nodes.find((each) => each.alias === alias);
  return askNode(node?.host, node?.port ?? 0, script);
}

async function expectRows(spec: ClusterSpec): Promise<void> {
  for (const alias of ['node1', 'node2', 'node3'])
    expect(await ask(spec, alias, 'exec sum(v) from loadTable("dfs://kept", "pt")')).toBe(36);
}

const change = (how: object) =>
  beginAccepting(
    nodes,
    { clusterId: id, ...nothing, start: true, restart: 'later', note: '', ...how },
    admin,
  );

withNodesWorld(() => everywhere(`umount ${data}/node2 ${data}/node3/storage 2>/dev/null; rm -rf /opt/site`));
beforeAll(async () => {
  id = await deployCluster('one', '/opt/dolphindb', one);
  await giveProgram(id);
  // As after a take-over: the hosts download a package with an unknown hash.
  const { fileName } = await db().package.findFirstOrThrow();
  const url = `${process.env.SANDBOX_DOWNLOADS}${fileName}`;
  await db().package.updateMany({ data: { source: 'download', url, sha256: null } });
  for (const path of custom) await onHost(0, `mkdir -p $(dirname ${path}) && echo '// own' >> ${path}`);
  const table = 't = table(1..8 as id, double(1..8) as v); pt = createPartitionedTable(db, t, "pt", "id")';
  await ask(one, 'node1', `db = database("dfs://kept", VALUE, 1..8); ${table}; pt.append!(t)`);
});

test('the review names the plugins, modules and scripts that each new host gets', async () => {
  const input = { clusterId: id, ...nodeChange, start: true, restart: 'later' as const, note: '' };
  const { findings } = await review(nodes, input);
  const copied = findings.filter(({ rule }) => rule === 'SETUP-FILES');
  expect(copied.map(({ host }) => host)).toEqual(others.map(({ address }) => address));
  for (const name of [startup, 'plugins/own', 'modules/own.dos']) expect(copied[0]?.seen).toContain(name);
});

test('a moved node’s backup directory is prepared on its new host', async () => {
  const keep = { keepDaily: 1, keepWeekly: 0, keepMonthly: 0, timeZone: 'UTC', createdBy: 'anna' };
  await db().backupPolicy.create({
    data: {
      ...keep,
      clusterId: id,
      name: 'nightly',
      selection: [],
      nodeAlias: 'node2',
      directory: '/backup/ha',
    },
  });
  const { stages } = await planOf(nodes, {
    clusterId: id,
    ...nodeChange,
    start: true,
    restart: 'later',
    note: '',
  });
  expect(stages.find(({ key }) => key === 'backup-directories')?.steps).toMatchObject([
    { host: addresses[1], args: { dirs: ['/backup/ha'] } },
  ]);
});

test('a move can be reverted with no rows lost when the new host dies after the data was copied', async () => {
  registerAction({
    ...replaceFiles,
    apply: async (ctx, args) => {
      await fault(1, 'kill');
      await replaceFiles.apply(ctx, args);
    },
  });
  expect((await ended(await change(nodeChange))).status).toBe('failed');
  registerAction(replaceFiles);
  expect(await outcome(beginAccepting(operate('start'), { clusterId: id }, admin))).toBe('SETUP-SWITCHED');
  const { half } = await setupView(id);
  const { findings } = await review(
    nodes,
    nodes.input.parse({
      clusterId: id,
      ...nothing,
      start: true,
      restart: 'later',
      note: '',
      undoes: half?.origin,
    }),
  );
  // Controllers have run on the new hosts, but nothing was written.
  expect(findings.map(({ rule }) => rule)).not.toContain('SETUP-MOVE-STARTED');
  expect((await ended(await change({ undoes: half?.origin }))).error).toBeUndefined();
  await expectRows(one);
  const { half: left, spec } = await setupView(id);
  expect([left, spec]).toEqual([undefined, one]);
  expect(await db().clusterHost.count({ where: { clusterId: id } })).toBe(1);
  await fault(1, 'start');
});

test('a move to three servers handles mount points, a link and an interruption, and the cluster survives losing the first', async () => {
  const mounted = (path: string) => `mkdir -p ${path} && mount --bind ${path} ${path}`;
  await onHost(0, mounted(`${data}/node3/storage`));
  await onHost(1, mounted(`${data}/node2`));
  const chunks = `${data}/node2/storage/CHUNKS`;
  const disk = '/opt/site/chunks';
  await onHost(0, `mv ${chunks} ${disk} && ln -s ${disk} ${chunks}`);
  registerAction({
    ...moveNodeData,
    apply: async (ctx, args) => {
      await moveNodeData.apply(ctx, args);
      await cancelRun({ runId: ctx.runId, actor: admin });
      await untilStopped(ctx.signal);
    },
  });
  const cut = await ended(await change(nodeChange));
  expect(cut.status, JSON.stringify(cut.error)).toBe('cancelled');
  registerAction(moveNodeData);
  await resumeRun({ runId: cut.id, actor: admin });
  expect((await ended(cut.id)).error).toBeUndefined();
  await expectRows(three);
  expect(String(await logOf(cut.id))).toMatch(/node1b? → node[23]: \d+ chunk/);
  expect(await onHost(1, `readlink -e ${chunks}`)).toBe(disk);
  expect(await onHost(0, `ls -d ${disk}*`)).toBe(`${disk}.deck-moved`);
  const files = await everywhere(`cat ${custom.join(' ')}`);
  expect(files.slice(1, 3)).toEqual([files[0], files[0]]);
  const left = ['node2', 'node3', 'node3/storage'].map((each) => `${data}/${each}/.deck-moved`);
  expect((await onHost(0, `ls -d ${left.join(' ')}`)).split('\n')).toEqual(left);
  await onHost(0, crash('pgrep -f "[d]olphindb.*-mode "'));
  const sites = nodesOf(three, 'controller').map(({ host, port, alias }) => ({ host, port, alias }));
  await expect
    .poll(async () => (await findLeader(sites, { timeoutMs: 3000 })).leader?.host, { timeout: 120_000 })
    .toSatisfy((host) => others.some(({ address }) => address === host));
  // node1 and node1b were both on the lost server.
  await expect
    .poll(() => ask(three, 'node2', 'exec sum(v) from loadTable("dfs://kept", "pt")'), { timeout: 60_000 })
    .toBe(36);
});
