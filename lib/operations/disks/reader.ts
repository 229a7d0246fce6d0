import 'server-only';
import { describeRun, isStopped } from '@/lib/cluster/observe/stopped-runs';
import type { UnfinishedReader } from '@/lib/cluster/observe/unfinished';
import { Move } from '@/lib/cluster/storage/move';
import { openMoves } from '@/lib/cluster/storage/open-moves';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import { newestFirst } from '@/lib/runs/order';
import { storedPlan } from '@/lib/runs/stored-plan';
import { supersededBy } from '@/lib/runs/superseded';
import { isDone } from '@/lib/runs/transitions';

/** A move that has not switched to its copy can be repeated, even if its run cannot be resumed. */
export const directoryMoveReader: UnfinishedReader = {
  after: 'move-directory',
  async read(state) {
    const last = await db().run.findFirst({
      where: { clusterId: state.clusterId, kind: 'move-directory' },
      orderBy: newestFirst,
      include: { steps: { where: { attempt: { gt: 0 } }, select: { key: true, status: true } } },
    });
    if (!last || !isStopped(last.status) || last.steps.length === 0) return [];
    const plan = storedPlan(last);
    const [step] = stepsOf(plan, { name: 'move-directory', args: Move }, { skipInvalid: true });
    if (!step || last.steps.some(({ key, status }) => key === step.key && isDone(status))) return [];
    const { node, parameter, pieces } = step.args;
    if (await supersededBy(last)) {
      // A paused move is still wanted, until someone cancels it or discards its copy.
      const open = last.status === 'paused' ? await openMoves(state.clusterId) : [];
      const isWanted = open.some(({ move }) => move.id === step.args.id);
      if (!isWanted || !state.nodes.some(({ alias }) => alias === node.alias)) return [];
    }
    const input = { alias: node.alias, parameter, from: pieces[0]?.named, to: pieces[0]?.to };
    const waits = plan.stages.some(({ awaitsUser }) => awaitsUser) && { pauseBeforeSwitch: true };
    const repeat = { operation: 'move-directory', input: { ...input, ...waits } };
    const described = await describeRun(state, last.id);
    const isWaiting = last.status === 'paused' && described.run?.resumable;
    return [{ kind: 'run', ...described, holds: [], exits: isWaiting ? {} : { repeat } }];
  },
};
