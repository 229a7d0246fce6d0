import { beforeAll, expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { changedSpec } from '@/lib/core/topology/change-nodes';
import { suggestHostNodes } from '@/lib/core/topology/change-nodes-defaults';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { nodesOf } from '@/lib/core/topology/nodes';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { findLeader } from '@/lib/protocols/dolphindb/leader';
import { getRunView } from '@/lib/runs/queries';
import { registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { crash, onHost } from '@/lib/testing/ssh/sandbox';
import {
  admin,
  beginAccepting,
  cancelAt,
  deployCluster,
  giveProgram,
  withNodesWorld,
} from '@/lib/testing/world';
import { unpackPackage } from '../deploy/unpack-package';
import { nodes } from './operation';
import { replaceFiles } from './replace-files';
import type { SetupInput } from './schemas';
import { setupView } from './view';

let id: string;

const [first = '', ...others] = addresses;
const before = defaultHaSpec([{ name: 'P1', address: first }], { ha: true, dataNodesPerHost: 2 });

/** Two hosts join, each with a controller, and the first with a data node. */
function growth(): SetupInput {
  let spec = before;
  const nodeChange = { hosts: [] as SetupInput['hosts'], add: [] as SetupInput['add'] };
  for (const [at, address] of others.slice(0, 2).entries()) {
    const host = { name: `P${at + 2}`, address };
    const add = suggestHostNodes(spec, address, {
      controller: 1,
      datanode: at === 0 ? 1 : 0,
      computenode: 0,
    });
    nodeChange.hosts.push(host);
    nodeChange.add.push(...add);
    spec = changedSpec(spec, { hosts: [host], add, remove: [] });
  }
  return { clusterId: id, ...nodeChange, remove: [], start: true, restart: 'later', note: '' };
}

/** Cancels the run as soon as it replaces files: everything is stopped, and the group's list has the new nodes. */
const cancelAtFiles = () => cancelAt(replaceFiles);

const start = async () => ended(await beginAccepting(operate('start'), { clusterId: id }, admin));
const apply = async (input: SetupInput) => ended(await beginAccepting(nodes, input, admin));
const specNow = async () =>
  ClusterSpec.parse((await db().cluster.findUniqueOrThrow({ where: { id }, select: { spec: true } })).spec);
const sitesOf = (spec: ClusterSpec) =>
  nodesOf(spec, 'controller').map(({ host, port, alias }) => ({ host, port, alias }));
async function online(spec: ClusterSpec): Promise<string[]> {
  const { nodes } = await findLeader(sitesOf(spec), { timeoutMs: 60_000 });
  return nodes
    .filter((node) => node.online)
    .map(({ alias }) => alias)
    .sort();
}
const aliases = ({ nodes }: ClusterSpec) => nodes.map(({ alias }) => alias).sort();

withNodesWorld();
beforeAll(async () => {
  id = await deployCluster('one', '/opt/dolphindb', before);
  await giveProgram(id);
});

const errorsOf = async (input: SetupInput) =>
  (await review(nodes, input)).findings.filter(forbids).map(({ rule, host }) => `${rule} ${host}`);

test('a change is blocked while old and new hosts cannot reach each other or a controller is down', async () => {
  const [second = ''] = others;
  const rule = `INPUT -s ${first} -p tcp --dport ${growth().add[0]?.port} -j DROP`;
  await onHost(1, `iptables -A ${rule}`);
  expect(await errorsOf(growth())).toEqual([`V-NET-09 ${second}`]);
  await onHost(1, `iptables -D ${rule}`);
  // Use the leader: no controller can answer until the others elect a new one.
  const { leader } = await findLeader(sitesOf(before), { timeoutMs: 60_000 });
  const leading = `for p in $(pgrep -f 'mode [c]ontroller'); do grep -q '^localSite=.*:${leader?.port}:' /proc/$p/cwd/config/controller.cfg && echo $p; done`;
  await onHost(0, crash(leading));
  expect(await errorsOf(growth())).toEqual([`SETUP-CONTROLLER-DOWN ${first}`]);
  expect((await start()).error).toBeUndefined();
  expect(await errorsOf(growth())).toEqual([]);
});

test('a scale-out that has only prepared hosts is reverted without stopping any node', async () => {
  const processes = () => onHost(0, 'pgrep -f "[d]olphindb.*-mode " | sort');
  const running = await processes();
  registerAction({ ...unpackPackage, apply: () => Promise.reject(new Error('cut off')) });
  const cut = await apply(growth());
  registerAction(unpackPackage);
  expect((await apply({ ...growth(), undoes: cut.id })).error).toBeUndefined();
  expect(await processes()).toBe(running);
  expect((await setupView(id)).half).toBeUndefined();
});

test('a scale-out cancelled with the cluster stopped can be reverted or resumed after the cluster is started', async () => {
  cancelAtFiles();
  expect((await apply(growth())).status).toBe('cancelled');
  expect((await start()).error).toBeUndefined();
  const { half } = await setupView(id);
  expect(half).toMatchObject({ canResume: true, takesBack: false });

  // Repeating the change must not conflict with Deck's own directories and rows.
  expect(await errorsOf(growth())).toEqual([]);

  registerAction(replaceFiles);
  const undoes = { ...growth(), hosts: [], add: [], remove: growth().add.map(({ alias }) => alias) };
  const back = await apply({ ...undoes, undoes: half?.origin ?? '' });
  expect(back.error).toBeUndefined();
  expect(aliases(await specNow())).toEqual(aliases(before));
  expect(await online(before)).toEqual(aliases(before));
  expect(await onHost(0, 'cat /opt/dolphindb_1/server/clusterDemo/config/cluster.nodes')).not.toContain(
    others[0],
  );
  expect((await setupView(id)).half).toBeUndefined();

  cancelAtFiles();
  const cut = await apply(growth());
  expect(cut.status).toBe('cancelled');
  await start();
  registerAction(replaceFiles);
  await resumeRun({ runId: cut.id, actor: admin });
  expect((await ended(cut.id)).error).toBeUndefined();
  const { hosts, add } = growth();
  const grown = changedSpec(before, { hosts, add, remove: [] });
  expect(aliases(await specNow())).toEqual(aliases(grown));
  expect(await online(grown)).toEqual(aliases(grown));
  expect((await getRunView(cut.id)).status).toBe('succeeded');
});
