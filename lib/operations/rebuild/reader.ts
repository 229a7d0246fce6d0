import 'server-only';
import { describeRun } from '@/lib/cluster/observe/stopped-runs';
import type { UnfinishedReader } from '@/lib/cluster/observe/unfinished';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import { oldestFirst } from '@/lib/runs/order';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { storedPlan } from '@/lib/runs/stored-plan';
import { isDone } from '@/lib/runs/transitions';
import type { Unfinished } from '@/lib/state/types';
import { prepareHost } from './prepare-host';

export interface UnfinishedRebuild {
  runId: string;
  hostId: string;
  address: string;
  /** Its nodes, if the run did not get as far as starting them. */
  held: string[];
}

/** Returns the hosts whose last rebuild began, but did not succeed. */
export async function unfinishedRebuilds(clusterId: string): Promise<UnfinishedRebuild[]> {
  const begun = { key: { startsWith: `${prepareHost.name}@` }, attempt: { gt: 0 } };
  const runs = await db().run.findMany({
    where: { clusterId, kind: { in: ['rebuild-host', 'recover-controller'] }, steps: { some: begun } },
    orderBy: oldestFirst,
    select: {
      id: true,
      kind: true,
      status: true,
      plan: true,
      steps: { select: { key: true, status: true } },
    },
  });
  const open = new Map<string, UnfinishedRebuild>();
  for (const run of runs) {
    const plan = storedPlan(run);
    const steps = planSteps(plan);
    const start = steps.findIndex((step) => effectsOf(step).starts.length > 0);
    const done = run.steps.filter(({ status }) => isDone(status)).map(({ key }) => key);
    const isInstalled = steps.slice(0, start).every(({ key }) => done.includes(key));
    const held = isInstalled ? [] : steps.flatMap((step) => effectsOf(step).starts);
    for (const {
      args: { hostId },
      host: address = '',
    } of stepsOf(plan, prepareHost)) {
      if (run.status === 'succeeded' || run.kind !== 'rebuild-host') open.delete(hostId);
      else open.set(hostId, { runId: run.id, hostId, address, held });
    }
  }
  return [...open.values()];
}

export const rebuildReader: UnfinishedReader = {
  after: 'rebuild-host',
  async read(state) {
    const found: Unfinished[] = [];
    for (const { runId, hostId, held } of await unfinishedRebuilds(state.clusterId)) {
      // A host that has been replaced since needs no rebuild.
      const host = state.hosts.find(({ id }) => id === hostId)?.address;
      const exits = { repeat: { operation: 'rebuild-host', input: { host } } };
      if (host) found.push({ kind: 'rebuild', ...(await describeRun(state, runId)), holds: held, exits });
    }
    return found;
  },
};
