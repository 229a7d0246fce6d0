import { describeRun } from '@/lib/cluster/observe/stopped-runs';
import { allAliases, type UnfinishedReader } from '@/lib/cluster/observe/unfinished';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import { newestFirst } from '@/lib/runs/order';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { storedPlan } from '@/lib/runs/stored-plan';
import { isDone } from '@/lib/runs/transitions';
import { collectChunks, compareTables, regainAccount } from './new-controller';
import { recordRecovery } from './record';
import { setAside } from './set-aside';

/** Until these are done, the controller and the data nodes do not agree on what exists. */
const ESSENTIAL = [setAside, regainAccount, collectChunks];

/** Returns a recovery that has begun to change files, but has not given the cluster a working controller. */
async function unfinishedRun(clusterId: string): Promise<{ id: string; plan: Plan } | undefined> {
  const found = await db().run.findFirst({
    where: {
      clusterId,
      kind: 'recover-controller',
      steps: { some: { key: { startsWith: setAside.name }, attempt: { gt: 0 } } },
    },
    orderBy: newestFirst,
    include: { steps: { where: { OR: ESSENTIAL.map(({ name }) => ({ key: { startsWith: name } })) } } },
  });
  return found?.steps.some(({ status }) => !isDone(status))
    ? { id: found.id, plan: storedPlan(found) }
    : undefined;
}

export const unfinishedRecovery = async (clusterId: string): Promise<Plan | undefined> =>
  (await unfinishedRun(clusterId))?.plan;

export const recoveryReader: UnfinishedReader = {
  after: 'recover-controller',
  async read(state) {
    const run = await unfinishedRun(state.clusterId);
    if (!run) return [];
    const spare = stepsOf(run.plan, recordRecovery, { skipInvalid: true })[0]?.args.spare;
    const input = {
      from: planSteps(run.plan).some(({ action }) => action === compareTables.name) ? 'metadata' : 'tables',
      // Once it is recorded, the spare is the controller's host.
      ...(spare && !state.hosts.some(({ id }) => id === spare.id) && { host: spare.address }),
    };
    const exits = { repeat: { operation: 'recover-controller', input } };
    return [{ kind: 'recovery', ...(await describeRun(state, run.id)), holds: allAliases(state), exits }];
  },
};
