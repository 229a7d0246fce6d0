import 'server-only';
import { describeRun } from '@/lib/cluster/observe/stopped-runs';
import { allAliases, type UnfinishedReader } from '@/lib/cluster/observe/unfinished';
import { hasMajority } from '@/lib/core/topology/majority';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { db } from '@/lib/platform/db/client';
import { newestFirst } from '@/lib/runs/order';
import { isGone } from '@/lib/state/scope';
import { isSwitched } from './switched';
import { findEndedChange, findUnfinishedChange } from './unfinished-change';

export const nodeChangeReader: UnfinishedReader = {
  after: 'setup',
  async read(state) {
    const change = await findUnfinishedChange(state.clusterId);
    const ended = await findEndedChange(state.clusterId);
    const repeat = ended && { repeat: { operation: 'setup', input: ended.input } };
    if (!change) {
      // Its run, or the one that reverts it, is active or has not begun.
      if (!(await isSwitched(state.clusterId)))
        return ended
          ? [{ kind: 'run', ...(await describeRun(state, ended.runId)), holds: [], exits: { ...repeat } }]
          : [];
      const last = await db().run.findFirstOrThrow({
        where: { clusterId: state.clusterId, kind: 'setup' },
        orderBy: newestFirst,
        select: { id: true },
      });
      return [
        { kind: 'node-change', ...(await describeRun(state, last.id)), holds: allAliases(state), exits: {} },
      ];
    }
    const { origin, runId, held, canFinish, isRehearsal } = change;
    const gone = state.hosts.filter(isGone).map(({ address }) => address);
    const group = change.nodeChange.add.filter(holdsMetadata);
    const survives = hasMajority(group.filter(({ host }) => !gone.includes(host)).length, group.length);
    const exits = {
      ...(canFinish && survives && { finish: { operation: 'setup', input: { finishes: origin } } }),
      revert: { operation: 'setup', input: { undoes: origin } },
    };
    const known = { ...(await describeRun(state, runId)), exits };
    if (!held) return [{ kind: 'run', ...known, holds: [], exits: { ...exits, ...repeat } }];
    return [{ kind: isRehearsal ? 'rehearsal' : 'node-change', ...known, holds: allAliases(state) }];
  },
};
