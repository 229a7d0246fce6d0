import 'server-only';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { datedDatabase } from '@/lib/cluster/time-partitions/read';
import { oneLine } from '@/lib/core/commands/quote';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { counted } from '@/lib/core/text';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { requireAllDataNodes, unseenNodeFindings } from '@/lib/operations/replicas/health/unseen-nodes';
import { replicationFindings } from '@/lib/partitions/loss/findings';
import { pinHolder } from '@/lib/partitions/loss/pin';
import { replicationOf } from '@/lib/partitions/loss/replication';
import { db } from '@/lib/platform/db/client';
import { dropCall } from '@/lib/protocols/dolphindb/drop-partitions';
import type { Action, ActionContext } from '@/lib/runs/action';
import { openFindings, requireAccepted } from '@/lib/runs/rules';
import { checkBackups } from './backup-check';
import { dropInBatches } from './batches';
import { noteKept } from './kept';
import { roleFindings, schemeFindings } from './obstacles';
import { countOf, DropArgs } from './selection';
import { requireRestIntact } from './side-effects';

const SHOWN = 20;

/** Repeats what the review found out about the database, its backups and its replication. */
async function lookAgain(ctx: ActionContext, { database, tables }: DropArgs, { readsBackups = false } = {}) {
  const { clusterId, runId, signal } = ctx;
  const cluster = await resolveCluster(clusterId);
  const storage = storageOf(cluster);
  await requireAllDataNodes(storage);
  const dated = await datedDatabase(cluster, database, { signal });
  const replication = await replicationOf(storage, database);
  const backups = await checkBackups(runId, storage, dated, tables, readsBackups ? ctx : undefined);
  const findings: Finding[] = [
    ...unseenNodeFindings({ unknown: [], silent: dated.missed.map(({ node }) => node) }),
    ...roleFindings(replication.role),
    ...schemeFindings(dated),
    ...backups.findings,
    ...replicationFindings({ database, replication }),
  ];
  return { storage, dated, restorePoints: backups.restorePoints, findings };
}

async function requesterOf({ runId }: ActionContext) {
  const select = { requestedBy: true, requestedById: true };
  const { requestedBy, requestedById } = await db().run.findUniqueOrThrow({ where: { id: runId }, select });
  return { userName: requestedBy, ...(requestedById && { userId: requestedById }) };
}

/** Drops the reviewed partitions that have not changed since. */
export const dropReviewed: Action<DropArgs> = {
  name: 'drop-partitions',
  impact: 'disruptive',
  needsAdministrator: () => true,
  pausableAfterMs: 0,
  args: DropArgs,
  describe: ({ database, tables }) => ({
    commands: [
      'on a data node, in batches, for each partition that still has its reviewed chunk id and version:',
      ...tables.flatMap(({ table, chunks }) => {
        const paths = chunks.slice(0, SHOWN).map(({ partition }) => partition);
        const rest =
          chunks.length > SHOWN
            ? [`and ${chunks.length - SHOWN} more, up to ${chunks.at(-1)?.partition}`]
            : [];
        return [dropCall(database, table, paths), ...rest];
      }),
    ].map((line) => `# ${oneLine(line)}`),
  }),
  async beforeResume(ctx, args) {
    try {
      return await openFindings(ctx.runId, (await lookAgain(ctx, args)).findings);
    } catch (error) {
      if (!isAppError(error)) throw error;
      return [findingOf(error)];
    }
  },
  async apply(ctx, args) {
    const { database, tables } = args;
    const { storage, dated, restorePoints, findings } = await lookAgain(ctx, args, { readsBackups: true });
    await requireAccepted(ctx.runId, findings);
    const actor = await requesterOf(ctx);
    const present = new Set(dated.chunks.map(({ id }) => id));
    const left = tables.map((each) => ({ ...each, chunks: each.chunks.filter(({ id }) => present.has(id)) }));
    const total = countOf(tables);
    const atStart = total - countOf(left);
    let done = atStart;
    ctx.progress(done, total, 'chunks');
    const afterBatch = async (partitions: number): Promise<void> => {
      // If a drop takes more than it should, the first batch shows it.
      if (done === atStart || done + partitions === total) await requireRestIntact(storage, dated, tables);
      done += partitions;
      ctx.progress(done, total, 'chunks');
      if (done < total)
        ctx.log({
          en: `${done} of ${total} partitions are done. Pausing or cancelling the run does not bring them back.`,
          zh: `已处理 ${total} 个分区中的 ${done} 个。暂停或取消任务不会恢复已删除的分区。`,
        });
    };
    const run = { runId: ctx.runId, before: args.before };
    const beforeCall = () =>
      db().$transaction((tx) => pinHolder(tx, { database, restorePoints }, run, actor));
    const { replicationFactor } = dated;
    await dropInBatches({ ctx, storage, database, replicationFactor, beforeCall, afterBatch }, left);
    const kept = await noteKept(ctx, storage, args);
    ctx.log({
      en: `Dropped ${total - kept} of ${counted(total, 'partition')}. The other partitions and the scheme are still there.`,
      zh: `已删除 ${total} 个分区中的 ${total - kept} 个。其他分区和分区方案均完好。`,
    });
  },
};
