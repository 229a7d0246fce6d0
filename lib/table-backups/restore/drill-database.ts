import { closeAfter } from '@/lib/core/async/closing';
import { shell } from '@/lib/core/commands/quote';
import { toAppError } from '@/lib/core/errors/errors';
import { callAndReply } from '@/lib/core/findings/cannot-tell';
import { isDrillDatabase } from '@/lib/core/names/restore-names';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { ifUntold } from '@/lib/protocols/dolphindb/if-untold';
import { dropDatabase } from '@/lib/protocols/dolphindb/table-restore';
import type { Action, ActionContext } from '@/lib/runs/action';
import { isStopError } from '@/lib/runs/stop';
import { reportDamage } from '@/lib/table-backups/restore-points/examine';
import { damagedPoint, summarise } from '@/lib/table-backups/restore-points/manifest';
import { mountFindings } from '@/lib/table-backups/restore-points/mounted';
import { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { DrillArgs } from './args';
import { denialsOn, drillDenials } from './copy-denials';
import { type DrillResult, recordResult } from './drill-report';
import { loadTables, savedDatabase } from './load-tables';
import { watchingDisks } from './space-watch';
import { copyCommands, deleteWorkspace, fillWorkspace, workspaceNeeds } from './workspace';

const CLEAN_UP_MS = 60_000;

/** Also drops what an interrupted drill left behind. */
const dropScratch = (link: NodeLink) =>
  link.ask(async (session) => {
    for (const { path } of await databaseTree(session))
      if (isDrillDatabase(path)) await dropDatabase(session, path);
  });

/** Fills in `result` as it goes, so that a failed drill shows how far it got. */
async function drill(
  ctx: ActionContext,
  link: NodeLink,
  args: DrillArgs,
  result: DrillResult,
): Promise<void> {
  let since = performance.now();
  const lap = () => {
    const start = since;
    since = performance.now();
    return Math.round(since - start);
  };
  const copied = await fillWorkspace(ctx, { ...args, part: { database: args.database } });
  result.copied = { ...copied, ms: lap() };
  const database = await savedDatabase(ctx, args);
  // The hashes have matched, and the restore reads every file.
  const unchecked = ifUntold((untold) => {
    ctx.log(callAndReply(untold), 'err');
    return [];
  });
  const bad = (
    await link
      .checkBackup(`${args.workspace}/${database.dir}`, database.path, args.workspace)
      .catch(unchecked)
  ).map(({ chunkPath }) => chunkPath);
  if (bad.length > 0) {
    const seen = `checkBackup: ${bad.slice(0, 10).join(', ')}`;
    await reportDamage(args.point.id, { seen, files: [`${database.dir}/`], lasting: true });
    throw damagedPoint(seen);
  }
  result.checkMs = lap();
  await dropScratch(link);
  const denials = await drillDenials(ctx, database);
  lap();
  // A drill without its comparison would prove nothing.
  await loadTables(
    { ...ctx, runWait: undefined },
    link,
    args,
    database,
    ({ name }) => ({
      database: args.scratch,
      name,
    }),
    ({ name }, to) => denialsOn(to, { database: database.path, name }, denials),
  );
  result.restoreMs = lap();
  result.tables = summarise({ databases: [database] })[0]?.tables ?? [];
}

/** Runs even after a cancellation. The next drill removes anything that this one cannot. */
async function cleanUp(step: ActionContext, args: DrillArgs): Promise<void> {
  const ctx = step.signal.aborted ? { ...step, signal: AbortSignal.timeout(CLEAN_UP_MS) } : step;
  const outcomes = await Promise.allSettled([
    closeAfter(new NodeLink(ctx, args.node, 0), async (link) => {
      await link.endJobs(args.workspace);
      await dropScratch(link);
    }),
    deleteWorkspace(ctx, args),
  ]);
  if (outcomes.every(({ status }) => status === 'fulfilled'))
    return ctx.log({
      en: `Dropped ${args.scratch} and the copied files.`,
      zh: `已删除 ${args.scratch} 和复制的文件。`,
    });
  ctx.log({
    en: `Deck could not remove the temporary database ${args.scratch} or the temporary directory ${args.workspace}. The next restore drill removes them.`,
    zh: `Deck 未能删除临时库 ${args.scratch} 或临时目录 ${args.workspace}，下一次演练会将其删除。`,
  });
}

/** Restores one database into a scratch database, compares it with the manifest, drops it and records the result. */
export const drillOneDatabase: Action<DrillArgs> = {
  name: 'drill-database',
  impact: 'disruptive',
  args: DrillArgs,
  describe: (args) => ({
    commands: [
      ...copyCommands(args),
      shell`# on ${args.node.alias}: checkBackup("${args.workspace}/data/…", "${args.database}")`,
      shell`# for each table: restoreTable(…, "${args.scratch}"), then compare the rows of each partition`,
      shell`# dropDatabase("${args.scratch}")`,
      shell`rm -rf ${args.workspace}`,
    ],
  }),
  needs: workspaceNeeds,
  preflight: (ctx, { node, workspace }) => mountFindings(ctx, node, workspace),
  async apply(ctx, args) {
    const result: DrillResult = { database: args.database, startedAt: new Date().toISOString() };
    try {
      await watchingDisks(ctx, (watched) =>
        closeAfter(new NodeLink(watched, args.node), (link) => drill(watched, link, args, result)),
      );
      await recordResult(args.drillId, result);
    } catch (error) {
      const { reason } = ctx.signal;
      // A cancellation or a shutdown says nothing about the backup.
      if (isStopError(reason) && ['cancel', 'shutdown'].includes(reason.stopCause)) throw error;
      const failure = toAppError(reason ?? error);
      const { code, text, detail } = failure;
      await recordResult(args.drillId, { ...result, error: { code, text, seen: detail.seen } });
      throw failure;
    } finally {
      await cleanUp(ctx, args);
    }
  },
};
