// The steps of a cluster's life. Each is one operation, or several that belong together.

import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { configView } from '@/lib/cluster/revisions/view';
import { setEntry } from '@/lib/core/config/edit';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { suggestNode } from '@/lib/core/topology/change-nodes-defaults';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { withHighAvailability } from '@/lib/core/topology/high-availability';
import { setupView } from '@/lib/operations/scaling/view';
import { db } from '@/lib/platform/db/client';
import type { Administrator, Task } from './administrator';
import { relocations } from './changes';
import { hostSteps } from './host-steps';
import { DISK, siteOf } from './hosts';
import { SERVERS, VERSIONS } from './layouts';
import { judgeVerdict } from './verdict';

export const PLAIN = { hazards: 0, interrupted: false };
const NO_CHANGE: NodeChange = { hosts: [], add: [], remove: [] };
const NEWEST = { orderBy: { createdAt: 'desc' } } as const;

const specOf = async ({ clusterId }: Administrator) => (await resolveCluster(clusterId)).spec;

function setup(name: string, input: object): Task {
  return { kind: 'setup', name, input: { ...NO_CHANGE, start: true, restart: 'later', note: '', ...input } };
}

async function takeBack({ clusterId }: Administrator): Promise<Task> {
  const { half, revertible } = await setupView(clusterId);
  return { ...setup('revert', { undoes: (half ?? revertible)?.origin }), rewinds: true };
}

function nodeChange(admin: Administrator, name: string, change: NodeChange, rehearse = false): Task {
  for (const node of change.add) if (node.role === 'datanode') admin.clients.sites.add(siteOf(node));
  return { ...setup(name, { ...change, rehearse }), rewinds: rehearse, revert: () => takeBack(admin) };
}

async function switchToRaft(admin: Administrator, rehearse: boolean): Promise<boolean> {
  const spec = await specOf(admin);
  if (spec.ha) return false;
  await maybePause(admin);
  const change = withHighAvailability(spec, SERVERS.slice(1));
  return admin.carryOut(nodeChange(admin, rehearse ? 'rehearse HA' : 'enable HA', change, rehearse));
}

/** Under a writer, Deck must refuse to go back in time. Without one, it must get there. */
const maybePause = (admin: Administrator): Promise<void> => admin.setWriter(admin.pick([true, false]));

async function relocate({ pick, model, hosts, relocated }: Administrator): Promise<void> {
  const [name, move] = pick(Object.entries(relocations));
  if (relocated.has(name)) return;
  relocated.add(name);
  model.note(`behind Deck's back: ${name} moves, with its contents`);
  await move(hosts);
}

async function dropDatabase({ model, clients }: Administrator): Promise<void> {
  if (!model.tables().includes('spare')) return;
  model.note('a database is dropped');
  await clients.drop('spare');
}

/** What happens between a backup and the return to it. */
async function timePasses(admin: Administrator): Promise<void> {
  await admin.pick([relocate, dropDatabase, undefined, undefined])?.(admin);
}

/** Takes a backup, and returns the task that restores these parts of it. */
export async function backUp(admin: Administrator, what: string[]): Promise<Task | undefined> {
  await admin.setWriter(false);
  const losesAfter = what.includes('metadata') ? admin.model.newest : undefined;
  const mode = admin.pick(['running', 'running', 'stop']);
  const backup: Task = { kind: 'backup', input: { mode, programs: false, note: '' } };
  if (!(await admin.carryOut(backup, mode === 'stop' ? {} : PLAIN))) return;
  const { id } = await db().backup.findFirstOrThrow(NEWEST);
  return { kind: 'restore', name: `restore ${what}`, input: { id, what }, rewinds: true, losesAfter };
}

export async function endUpgrade(kind: 'upgrade-rollback' | 'upgrade-finalize'): Promise<Task> {
  const { id } = await db().upgrade.findFirstOrThrow(NEWEST);
  return { kind, input: { upgradeId: id }, rewinds: true };
}

export async function configuring(
  { clusterId }: { clusterId: string },
  name: string,
  value: string,
): Promise<Task> {
  const kinds = ['dolphindb.cfg', name === 'dfsMetaDir' ? 'controller.cfg' : 'cluster.cfg'];
  const documents = (await configView(clusterId, { fresh: true })).documents
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ key, kind, text, hash, alias = '<ALIAS>' }) => ({
      key,
      text: setEntry(kind, text, name, value.replace('<ALIAS>', alias)),
      baseHash: hash,
    }));
  return {
    kind: 'configure',
    name: `set ${name}=${value}`,
    input: { documents, note: '', restart: 'rolling' },
  };
}

export const steps = {
  ...hostSteps,
  restart: (admin) => admin.carryOut({ kind: 'restart' }),
  rollingRestart(admin) {
    const aliases = admin.pick([admin.hosts.dataNodes(), admin.hosts.nodes]).map(({ alias }) => alias);
    return admin.carryOut({
      kind: 'rolling-restart',
      name: `rolling restart of ${aliases}`,
      input: { aliases },
    });
  },
  async stopAndStart(admin) {
    if (await admin.carryOut({ kind: 'stop' }, PLAIN)) await admin.carryOut({ kind: 'start' });
  },
  async reboot(admin) {
    await admin.reboot();
    if (!admin.hosts.hasUnits) await judgeVerdict(admin);
    // Units start nodes by themselves, and then no run is to blame for a hazard.
    await admin.carryOut({ kind: 'start' }, admin.hosts.hasUnits ? PLAIN : {});
  },
  async configure(admin) {
    const name = admin.pick(['volumes', 'chunkMetaDir', 'dfsMetaDir', 'TSDBRedoLogDir']);
    await admin.carryOut(await configuring(admin, name, `${DISK}/new/<ALIAS>/${name}`), PLAIN);
    await admin.carryOut(await configuring(admin, 'maxBatchJobWorker', admin.pick(['1', '2', '3'])));
  },
  async upgrade(admin) {
    await maybePause(admin);
    const method = (await specOf(admin)).ha ? admin.pick(['own', 'own', 'rolling']) : 'own';
    const revert = () => endUpgrade('upgrade-rollback');
    const input = { packageId: method === 'rolling' ? VERSIONS.patch : VERSIONS.next, method };
    if (!(await admin.carryOut({ kind: 'upgrade', name: `upgrade (${method})`, input, revert }))) return;
    await timePasses(admin);
    if (!(await admin.carryOut({ ...(await revert()), revert }, { hazards: 0 })))
      await admin.run(await endUpgrade('upgrade-finalize'));
  },
  async restore(admin) {
    const restore = await backUp(
      admin,
      admin.pick([['metadata'], ['configuration'], ['metadata', 'configuration']]),
    );
    await timePasses(admin);
    await maybePause(admin);
    if (restore) await admin.carryOut(restore);
  },
  async grow(admin) {
    const add = [suggestNode(await specOf(admin), 'datanode', admin.pick(admin.hosts.dataNodes()).host)];
    if (!(await admin.carryOut(nodeChange(admin, 'add a data node', { ...NO_CHANGE, add })))) return;
    const restore = await backUp(admin, ['metadata']);
    await maybePause(admin);
    await admin.carryOut({ kind: 'rebalance' }, { hazards: 0 });
    if (restore) await admin.carryOut(restore, PLAIN);
  },
  rehearseHa: (admin) => switchToRaft(admin, true),
  async enableHa(admin) {
    if (!(await switchToRaft(admin, false))) return;
    const { id } = await db().backup.findFirstOrThrow(NEWEST);
    await admin.carryOut(
      { kind: 'restore', name: 'restore configuration', input: { id, what: ['configuration'] } },
      PLAIN,
    );
    await admin.carryOut(await takeBack(admin), { hazards: 0 });
  },
  async move(admin) {
    const spec = await specOf(admin);
    const last = (nodes: { alias: string }[]) => nodes.at(-1)?.alias ?? '';
    const controller = spec.hosts.length === 1 ? [last(admin.hosts.controllers())] : [];
    const aliases = [...controller, last(admin.hosts.dataNodes())];
    const change = withMoves(spec, NO_CHANGE, { aliases, hosts: SERVERS.slice(2) });
    // Only an unfinished move can be reverted.
    await admin.carryOut(nodeChange(admin, `move ${aliases}`, change), { interrupted: true });
  },
} satisfies Record<string, (admin: Administrator) => Promise<unknown>>;

export type Step = keyof typeof steps;
