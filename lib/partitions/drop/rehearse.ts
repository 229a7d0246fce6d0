import 'server-only';
import { randomBytes } from 'node:crypto';
import { dequal } from 'dequal';
import { updateRehearsal } from '@/lib/cluster/compatibility/check';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { oneLine } from '@/lib/core/commands/quote';
import { AppError, isAppError, refusalOf } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { requireAllDataNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { replicationRole } from '@/lib/partitions/loss/replication';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { ownQuery } from '@/lib/protocols/dolphindb/own-queries';
import {
  createScratchScript,
  fillScratchScript,
  SCRATCH_CUT_OFF,
  SCRATCH_TABLES,
} from '@/lib/protocols/dolphindb/scratch-scheme';
import { literal } from '@/lib/protocols/dolphindb/server-jobs';
import { records } from '@/lib/protocols/dolphindb/values';
import type { Action, ActionContext } from '@/lib/runs/action';
import { requireAccepted } from '@/lib/runs/rules';
import { MINUTE } from '@/lib/runs/steps';
import { removeScratch, withLock } from '@/lib/table-backups/rehearsal/clean-up';
import { scratchDatabase } from '@/lib/table-backups/restore-points/selection';
import { dropInBatches } from './batches';
import { readSelection } from './facts';
import { onFirstNode } from './first-node';
import { roleFindings, schemeFindings } from './obstacles';
import {
  diskUsage,
  noSpace,
  notePassed,
  noteUnseenLack,
  passedIn,
  rehearsalFindings,
  rehearsalStep,
  type Shape,
  serverOf,
} from './rehearsals';
import { requireRestIntact } from './side-effects';

const failed = (seen: string): AppError =>
  new AppError('DROP-REHEARSAL-FAILED', {
    en: 'The rehearsal on a scratch database did not go as expected, so Deck dropped none of your partitions.',
    zh: '在临时数据库上的预演未达到预期，Deck 未删除您的任何分区。',
    seen,
    remedy: {
      en: 'Fix the cause in the details, then resume the run. Deck’s DolphinDB account must be allowed to create databases. If the tables share chunks, the nodes need enableChunkGranularityConfig=true.',
      zh: '请根据详情排除原因，然后继续执行该任务。Deck 使用的 DolphinDB 账户须有创建数据库的权限。若各表共用分区，节点需配置 enableChunkGranularityConfig=true。',
    },
  });

function expectSame(what: string, actual: unknown, expected: unknown): void {
  if (!dequal(actual, expected))
    throw failed(`${what}: ${JSON.stringify(actual)}, expected ${JSON.stringify(expected)}`);
}

async function tryDrop(
  ctx: ActionContext,
  cluster: ResolvedCluster,
  shape: Shape,
  isMaster: boolean,
): Promise<void> {
  const storage = storageOf(cluster);
  const database = scratchDatabase(randomBytes(4).toString('hex'), 'drop');
  const run = (script: string) =>
    onFirstNode(storage, (session) => session.run(script, { timeoutMs: 5 * MINUTE, signal: ctx.signal }));
  const expectRows = async (ids: number[]): Promise<void> => {
    for (const name of SCRATCH_TABLES) {
      const rows = records(
        await run(ownQuery('select', '*', `loadTable(${literal(database)}, ${literal(name)})`)),
      );
      expectSame(`rows of ${name}`, rows.map(({ id }) => Number(id)).sort(), ids);
    }
  };
  await run(createScratchScript(database, shape));
  if (isMaster) await run(`setDatabaseForClusterReplication(database(${literal(database)}), false)`);
  await run(fillScratchScript(database, shape));
  await expectRows([1, 2, 3]);
  const { db, selection } = await readSelection(cluster, database, SCRATCH_CUT_OFF);
  expectSame('engine and shared chunks', [db.engine, db.sharesChunks], [shape.engine, shape.sharesChunks]);
  const [doubt] = schemeFindings(db, selection.unclear);
  if (doubt) throw failed(doubt.message.en);
  await dropInBatches({ ctx, storage, database, replicationFactor: db.replicationFactor }, selection.tables);
  await expectRows([2, 3]);
  await requireRestIntact(storage, db, selection.tables);
}

/** The text with which a server refuses a chunk at `volumeUsageThreshold` is not documented (OLD-09). */
export function isForSpace(seen: string, isOverThreshold: boolean): boolean {
  // Any error may quote a path such as /hdd/disk1/volumes.
  const words = seen.replace(/\S*\/\S*/g, ' ');
  return (
    mentionsError(seen, 'full') ||
    /(disk|volume).*(usage|threshold)|usage.*(disk|volume)/i.test(words) ||
    (isOverThreshold && /\b(disk|volume|space)s?\b|NotAvail|no available/i.test(words))
  );
}

/** Halts the run, unless an administrator has accepted that the step is left out. */
async function withoutRoom({ runId }: ActionContext, seen: string): Promise<never> {
  await requireAccepted(runId, [noSpace(seen)]);
  throw new AppError('STEP-LEFT-OUT', {
    en: 'There is not enough disk space for the rehearsal. Deck continues without it, as an administrator accepted.',
    zh: '磁盘空间不足，无法预演。管理员已接受此风险，Deck 将跳过预演继续执行。',
    seen,
    remedy: { en: 'Check the remaining data after the drop.', zh: '请在删除之后核对剩余的数据。' },
  });
}

/** Chooses and drops old partitions of a scratch database with this shape, by the code of the real drop. */
export const rehearseDrop: Action<Shape> = {
  ...rehearsalStep,
  impact: 'disruptive',
  describe: (shape) => ({
    commands: [
      createScratchScript('dfs://deck_rehearsal_…_drop', shape),
      `write rows on both sides of ${SCRATCH_CUT_OFF}, drop the older partitions, and compare the rows and the scheme`,
      'drop the scratch database',
    ].map((line) => `# ${oneLine(line)}`),
  }),
  async beforeResume({ clusterId }, shape) {
    try {
      return await rehearsalFindings(await resolveCluster(clusterId), shape);
    } catch (error) {
      // The step of the drop reports nodes that do not respond.
      if (!isAppError(error)) throw error;
      return [];
    }
  },
  async check(ctx, shape) {
    const cluster = await resolveCluster(ctx.clusterId);
    await requireAllDataNodes(storageOf(cluster));
    const server = await serverOf(cluster);
    const runId = await passedIn(cluster.id, shape, server);
    if (!runId) return 'needed';
    ctx.log({
      en: `The rehearsal already passed for this kind of scheme on DolphinDB ${server}, in run ${runId}.`,
      zh: `此类分区方案已在 DolphinDB ${server} 上通过预演（任务 ${runId}）。`,
    });
    return 'done';
  },
  apply: (ctx, shape) =>
    withLock(ctx.clusterId, async () => {
      const cluster = await resolveCluster(ctx.clusterId);
      const storage = storageOf(cluster);
      await requireAllDataNodes(storage);
      const role = await replicationRole(storage);
      const against = roleFindings(role);
      if (against.length > 0) throw refusalOf(against);
      const server = await serverOf(cluster);
      const { over, full } = await diskUsage(cluster);
      // A hopeless attempt could take the last bytes, which the drop needs for its log.
      if (full.length >= storage.dataNodes.length) return withoutRoom(ctx, full.join('\n'));
      try {
        await removeScratch(cluster.id);
        // It has no files. The entry makes Deck remove the database after a crash.
        await updateRehearsal(cluster.id, { scratch: { hostId: '', dir: '' } });
        await tryDrop(ctx, cluster, shape, role === 'master');
      } catch (error) {
        if (!isAppError(error) || ctx.signal.aborted || error.code === 'DROP-REHEARSAL-FAILED') throw error;
        const seen = [`${error.code}: ${error.text.en}`, error.detail.seen ?? ''].join('\n').trim();
        if (!isDdbError(error) || !isForSpace(seen, over.length > 0)) throw failed(seen);
        if (full.length === 0) await noteUnseenLack(ctx.runId, seen);
        await withoutRoom(ctx, seen);
      } finally {
        await removeScratch(cluster.id).catch(() =>
          ctx.log({
            en: 'Deck could not remove the scratch database. It tries again every few minutes.',
            zh: 'Deck 未能删除临时数据库，之后每隔几分钟会重试一次。',
          }),
        );
      }
      await notePassed(ctx.runId, shape, server);
      ctx.log({ en: 'The rehearsal passed.', zh: '预演已通过。' });
    }),
};
