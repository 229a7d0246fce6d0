import 'server-only';
import { describeRun } from '@/lib/cluster/observe/stopped-runs';
import { allAliases, type UnfinishedReader } from '@/lib/cluster/observe/unfinished';
import { openUpgradeOf } from '@/lib/cluster/records/open-upgrade';
import { holdServices } from '@/lib/cluster/rollout/hold';
import { versionName } from '@/lib/inventory/packages/name';
import { db } from '@/lib/platform/db/client';
import type { Upgrade } from '@/lib/platform/db/generated/client';
import type { StoredState } from '@/lib/platform/db/upgrade-states';
import { isDone } from '@/lib/runs/transitions';
import type { RunStatus } from '@/lib/runs/view';
import type { ClusterState, Unfinished } from '@/lib/state/types';
import { replacePrograms } from './actions/replace-programs';
import { hasStartedAction } from './queries';
import { needsNewPlan, offersOf, upgradeState } from './state';

/** Returns the addresses of the hosts whose binaries are partly replaced. */
async function halfReplaced({ clusterId, createdAt }: Upgrade): Promise<string[]> {
  const run = { clusterId, kind: 'upgrade', createdAt: { gte: createdAt } };
  const replacements = await db().runStep.findMany({
    where: { run, key: { startsWith: 'replace-programs@' }, attempt: { gt: 0 } },
    orderBy: { run: { createdAt: 'asc' } },
    select: { key: true, status: true },
  });
  const last = new Map(replacements.map(({ key, status }) => [key, status]));
  return [...last].flatMap(([key, status]) => (isDone(status) ? [] : (key.split(/[@/]/)[1] ?? '')));
}

/** Returns the nodes that must not start. In a rolling upgrade, those on the other hosts are meant to run. */
async function heldNodes(upgrade: Upgrade, state: ClusterState): Promise<string[]> {
  if (upgrade.state !== 'running') return allAliases(state);
  if (upgrade.method !== 'rolling') {
    const hasBegun =
      (await hasStartedAction(upgrade, holdServices)) || (await hasStartedAction(upgrade, replacePrograms));
    return hasBegun ? allAliases(state) : [];
  }
  const addresses = await halfReplaced(upgrade);
  // A host may have got another address since.
  if (addresses.some((each) => !state.hosts.some(({ address }) => address === each)))
    return allAliases(state);
  return state.nodes.flatMap(({ alias, host }) => (addresses.includes(host) ? alias : []));
}

async function exitsOf({
  id: upgradeId,
  state: stored,
  runId,
  rollbackRunId,
}: Upgrade): Promise<Unfinished['exits']> {
  const runs = await db().run.findMany({
    where: { id: { in: [runId, rollbackRunId ?? runId] } },
    select: { id: true, status: true },
  });
  const statusOf = (id: string | null) => runs.find((run) => run.id === id)?.status as RunStatus | undefined;
  const state = upgradeState(stored as StoredState, statusOf(runId), statusOf(rollbackRunId));
  const offers = offersOf(state, false);
  const request = (operation: string) => ({ operation, input: { upgradeId } });
  return {
    ...(offers.includes('finalize') && { finish: request('upgrade-finalize') }),
    ...(offers.includes('continue') && { finish: request('continue-upgrade') }),
    ...(offers.includes('roll-back') && {
      [stored === 'rolling-back' ? 'repeat' : 'revert']: request('upgrade-rollback'),
    }),
    // The table refuses it until a paused run has been cancelled.
    ...((offers.includes('end') || state === 'paused') && { close: request('upgrade-end') }),
  };
}

export const upgradeReader: UnfinishedReader = {
  async read(state) {
    const open = await openUpgradeOf(state.clusterId);
    if (!open) return [];
    const exits = await exitsOf(open);
    if (open.state === 'verify-needed') {
      const to = versionName({ version: open.toVersion, variant: open.toVariant });
      return [
        { kind: 'open-upgrade', title: { en: `Upgrade to ${to}`, zh: `升级到 ${to}` }, holds: [], exits },
      ];
    }
    const isBack = open.state === 'rolling-back';
    const { title, run } = await describeRun(state, (isBack && open.rollbackRunId) || open.runId);
    if (run && needsNewPlan(run.errorCode)) run.resumable = false;
    // A paused run that can be resumed is not planned again.
    if (run?.status === 'paused' && run.resumable) delete exits.finish;
    const holds = await heldNodes(open, state);
    return [{ kind: isBack ? 'rollback' : 'upgrade', title, ...(run && { run }), holds, exits }];
  },
};
