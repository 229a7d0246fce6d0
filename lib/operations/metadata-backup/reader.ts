import 'server-only';
import { posix } from 'node:path';
import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { survey } from '@/lib/cluster/installations/sessions/survey';
import { requestOf } from '@/lib/cluster/observe/planned';
import { describeRun } from '@/lib/cluster/observe/stopped-runs';
import { allAliases, refreshUnfinished, type UnfinishedReader } from '@/lib/cluster/observe/unfinished';
import { isHidden } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import { noteFault } from '@/lib/core/scheduler/faults';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { singleton } from '@/lib/core/singleton';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { memoryInput } from '@/lib/platform/db/shared-value';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import { storedPlan } from '@/lib/runs/stored-plan';
import { resumableStatuses } from '@/lib/runs/transitions';
import { listIn } from '@/lib/state/scope';
import type { ClusterState, Unfinished } from '@/lib/state/types';
import { restoreBackup } from './restore-backup';
import { halfRestoredBy } from './unfinished-restore';

/** Returns whether an installation has its hold file; undefined if the host does not respond or has lost the directory. */
type HoldReader = (hostId: string, file: string) => Promise<boolean | undefined>;

const readHold: HoldReader = (hostId, file) =>
  withHost(hostId, async (conn) => {
    const options = { timeoutMs: CHECK_MS, signal: AbortSignal.timeout(2 * CHECK_MS) };
    const { stdout } = await conn.exec(
      `[ -e ${quote(file)} ] || ${isHidden(quote(file))} || { [ -d ${quote(posix.dirname(file))} ] && echo released; } || echo emptied`,
      options,
    );
    return stdout.includes('emptied') ? undefined : !stdout.includes('released');
  }).catch(() => undefined);

const restoreSteps = (plan: Plan) => stepsOf(plan, restoreBackup, { skipInvalid: true });

/** Deleting the hold files is the last step of a restore by hand. A lost host cannot take part, so it has no say. */
async function isFinishedByHand(unfinished: Plan, read: HoldReader): Promise<boolean> {
  const holds = await Promise.all(
    restoreSteps(unfinished).map(({ hostId, args }) =>
      hostId ? read(hostId, holdPath(args.dir)) : undefined,
    ),
  );
  return holds.includes(false) && !holds.includes(true);
}

/** The restores whose hosts had no hold file at the last look, by run id. */
const finishedByHand = () => singleton('restores-finished-by-hand', () => new Set<string>());

function commandsOf({ hosts }: ClusterState, plan: Plan, what: string[]): NonNullable<Unfinished['byHand']> {
  return restoreSteps(plan).map(({ hostId, host = '', args: { dir, place } }) => {
    const hold = quote(holdPath(dir));
    return {
      host: hosts.find(({ id }) => id === hostId)?.address ?? host,
      command: `[ ! -e ${hold} ] || { sh ${quote(`${place}/restore.sh`)} ${what.join(' ')} && rm -f ${hold}; }`,
    };
  });
}

export const restoreReader = (read = readHold): UnfinishedReader => ({
  after: 'restore',
  async read(state) {
    const run = await halfRestoredBy(state.clusterId);
    if (!run || memoryInput(() => finishedByHand().has(run.id))) return [];
    const plan = storedPlan(run);
    const { input } = requestOf(state.hosts, plan);
    return [
      {
        kind: 'restore',
        ...(await describeRun(state, run.id)),
        holds: allAliases(state),
        byHand: commandsOf(state, plan, listIn(input.what)),
        exits: { repeat: { operation: 'restore', input } },
      },
    ];
  },
  async refresh(clusterId) {
    const run = await halfRestoredBy(clusterId);
    if (!run) return;
    if (await survey(() => isFinishedByHand(storedPlan(run), read))) finishedByHand().add(run.id);
    else finishedByHand().delete(run.id);
  },
});

const TICK_MS = 20_000;

export function startRestoreWatch(): void {
  startJob({
    name: 'unfinished-restores',
    title: { en: 'Notice restores that were finished by hand', zh: '检测已手动完成的元数据恢复' },
    firstMs: TICK_MS,
    everyMs: TICK_MS,
    async run() {
      const where = { kind: 'restore', status: { in: resumableStatuses } };
      for (const { clusterId } of await db().run.groupBy({ by: ['clusterId'], where }))
        await refreshUnfinished(clusterId).catch(noteFault);
    },
  });
}
