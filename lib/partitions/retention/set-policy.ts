import 'server-only';
import { z } from 'zod';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { datedDatabase } from '@/lib/cluster/time-partitions/read';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import type { Remedy } from '@/lib/core/text';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { db } from '@/lib/platform/db/client';
import { RetentionPolicy, retentionOf, setRetentionCall } from '@/lib/protocols/dolphindb/retention';
import type { Action, ActionContext } from '@/lib/runs/action';
import { DatabasePath, onAnyNode, standingFindings, standingOf } from '../database-change';
import { notHeldOf } from '../loss/amounts';
import { findHolders } from '../loss/holders';
import type { NotHeld } from '../loss/types';
import { retentionBlockers } from './blockers';
import { changeOf, policyText } from './change';

const Args = z.object({
  database: DatabasePath,
  /** The policy that the review saw. Absent if there was none. */
  before: RetentionPolicy.optional(),
  after: RetentionPolicy,
  deletes: z.boolean(),
  /** What the user gave up without a backup. A finding covers it, so that a newer backup does not void an approval. */
  reviewedState: z.object({ notHeld: z.array(z.string()) }),
});
type Args = z.infer<typeof Args>;

export const notHeldKeys = (notHeld: NotHeld[]): string[] =>
  notHeld.flatMap(({ table, months }) => months.map((month) => `${table} ${month}`));

const reviewAgain: Remedy = {
  en: 'Deck has left the policy as it is. Set the retention again, with a new review.',
  zh: 'Deck 未修改保留策略。请重新检查，再设置保留时间。',
  targets: ['operation set-retention'],
};

/** Throws RETENTION-CHANGED if the policy is neither the reviewed one nor the new one. */
function stateOf({ database, before, after }: Args, found: RetentionPolicy | undefined): 'done' | 'needed' {
  if (policyText(found) === policyText(after)) return 'done';
  if (policyText(found) === policyText(before)) return 'needed';
  throw new AppError('RETENTION-CHANGED', {
    en: `The retention policy of ${database} has changed since the review.`,
    zh: `${database} 的保留策略在检查之后发生了变化。`,
    seen: `${policyText(before)} → ${policyText(found)}`,
    remedy: reviewAgain,
  });
}

/** A run can be resumed long after its review, when other partitions are due and the restore point is gone. */
async function requireAsReviewed(ctx: ActionContext, args: Args): Promise<void> {
  const { database } = args;
  const standing = await onAnyNode(ctx, (session, options) => standingOf(session, database, options));
  const unfit = standingFindings(database, standing);
  if (unfit.length > 0) throw refusalOf(unfit);
  const cluster = await resolveCluster(ctx.clusterId);
  const dated = await datedDatabase(cluster, database, { signal: ctx.signal });
  const change = changeOf(dated, args.after.hours);
  // The database may have been created again, with its dates on another level.
  stateOf(args, change.after);
  const blockers = retentionBlockers(dated, change, standing.version);
  if (blockers.length > 0) throw refusalOf(blockers);
  if (change.deletes && !args.deletes)
    throw new AppError('RETENTION-NOW-DELETES', {
      en: `The longer retention would now make DolphinDB delete old partitions of ${database} that the review did not show.`,
      zh: `延长保留时间现在会导致 DolphinDB 删除 ${database} 的部分旧分区，而检查时并未列出这些分区。`,
      remedy: reviewAgain,
    });
  const { restorePoints, exposed, unreadPoints } = await findHolders(
    storageOf(cluster),
    database,
    change.doomed,
    ctx,
  );
  const ids = restorePoints.map(({ id }) => id);
  const pinned = await db().restorePoint.count({ where: { id: { in: ids }, pinned: true } });
  const unsaved = notHeldKeys(notHeldOf(exposed)).filter((key) => !args.reviewedState.notHeld.includes(key));
  if (pinned < ids.length || unsaved.length > 0)
    throw new AppError('RETENTION-BACKUP-CHANGED', {
      en: `The restore points of ${database}, or the partitions that are due for deletion, have changed since the review.`,
      zh: `${database} 的恢复点或即将删除的分区在检查之后发生了变化。`,
      seen: [
        unsaved.length > 0 ? `no backup: ${unsaved.join(', ')}` : `not all pinned: ${ids.join(', ')}`,
        ...unreadPoints.map((id) => `damaged or unreadable: ${id}`),
      ].join('\n'),
      remedy: reviewAgain,
    });
}

const policyNow = (ctx: ActionContext, { database }: Args) =>
  onAnyNode(ctx, (session, options) => retentionOf(session, database, options));

/** Replaces the reviewed policy, and no other. */
export const setRetentionPolicy: Action<Args> = {
  name: 'set-retention-policy',
  impact: 'disruptive',
  needsAdministrator: ({ deletes }) => deletes,
  isRepeatable: true,
  args: Args,
  describe: ({ database, after }) => ({
    commands: [`# on a data node: ${setRetentionCall(database, after)}`],
  }),
  check: async (ctx, args) => stateOf(args, await policyNow(ctx, args)),
  async apply(ctx, args) {
    const { database, after } = args;
    if (stateOf(args, await policyNow(ctx, args)) === 'done') return;
    await requireAsReviewed(ctx, args);
    await onAnyNode(ctx, async (session, options) => {
      // The checks above can take minutes.
      if (stateOf(args, await retentionOf(session, database, options)) === 'needed')
        await session.run(setRetentionCall(database, after), options);
    });
    const found = policyText(await policyNow(ctx, args));
    if (found !== policyText(after))
      throw new AppError('RETENTION-DIFFERS', {
        en: `DolphinDB accepted the policy, but reports another one for ${database}.`,
        zh: `DolphinDB 已接受该保留策略，但读回的 ${database} 的策略与之不符。`,
        seen: `${policyText(after)} ≠ ${found}`,
        remedy: {
          en: 'Check the policy with schema() on a data node now, because it may delete data. Then set the retention again.',
          zh: '该策略可能会删除数据，请立即在数据节点上用 schema() 核对，然后重新设置保留时间。',
          targets: ['operation set-retention'],
        },
      });
    ctx.log(`${database}: ${found}`);
  },
};
