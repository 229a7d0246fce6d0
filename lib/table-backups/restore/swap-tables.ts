import { setTimeout as delay } from 'node:timers/promises';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { isStagingTable } from '@/lib/core/names/restore-names';
import type { Remedy, Text } from '@/lib/core/text';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { requireAllDataNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { ifUntold } from '@/lib/protocols/dolphindb/if-untold';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { dropTable, renameTables, tableExists } from '@/lib/protocols/dolphindb/table-restore';
import type { Action, ActionContext } from '@/lib/runs/action';
import { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { DropArgs, SwapArgs } from './args';
import { certainState, requireUnreplicated } from './guard';
import { noteMovedTable } from './moved-tables';
import { wholeOf } from './table-state';

const LOCKED_MS = 5 * 60_000;

type Swap = SwapArgs['tables'][number];

function nameTaken(database: string, { name, staging }: Swap): AppError {
  return new AppError('RESTORE-NAME-TAKEN', {
    en: `A client created the table ${database}/${name} during the restore. Deck did not replace that table. The restored data is in the table ${staging}.`,
    zh: `恢复期间有客户端创建了 ${database}/${name}，Deck 未替换该表。恢复的数据位于表 ${staging}。`,
    remedy: {
      en: 'Stop the client that created the conflicting table, and give that table another name with renameTable. Then resume the run.',
      zh: '请停止该客户端，用 renameTable 重命名它创建的表，然后继续执行该任务。',
    },
  });
}

function stagingMissing(database: string, { staging }: Swap): AppError {
  return new AppError('RESTORE-STAGING-MISSING', {
    en: `Deck restored the data into the temporary table ${database}/${staging}, but that table was dropped before Deck could give it its final name.`,
    zh: `数据已恢复到临时表 ${database}/${staging}，但 Deck 还未将其改为正式表名，该表就被删除了。`,
    remedy: { en: 'Start a new restore from the same restore point.', zh: '请从该恢复点重新发起恢复。' },
  });
}

/** Decides from the tables that exist, so that it continues an interrupted swap. */
async function swap(ctx: ActionContext, session: DdbSession, database: string, table: Swap): Promise<void> {
  const { name, staging, replaced } = table;
  const exists = (each: string) => tableExists(session, { database, name: each });
  const isLive = await exists(name);
  const isAside = replaced !== undefined && (await exists(replaced));
  if (!(await exists(staging))) {
    if (isLive && (isAside || !replaced)) return;
    throw stagingMissing(database, table);
  }
  await requireUnreplicated(session, database);
  if (!isLive) return renameTables(session, database, [[staging, name]]);
  if (!replaced || isAside) throw nameTaken(database, table);
  // A rename loses nothing, so it needs every data node, but not their lists of chunks.
  await certainState(ctx, { database, name }, 0).catch(
    ifUntold(async () => requireAllDataNodes(storageOf(await resolveCluster(ctx.clusterId)))),
  );
  try {
    await renameTables(session, database, [
      [name, replaced],
      [staging, name],
    ]);
  } catch (error) {
    if (session.open && !(await exists(name))) await renameTables(session, database, [[replaced, name]]);
    throw error;
  }
}

/** Repeats `work` while an open write locks the table. */
async function whenUnlocked<T>(
  ctx: ActionContext,
  link: NodeLink,
  work: (session: DdbSession) => Promise<T>,
): Promise<T> {
  const until = performance.now() + LOCKED_MS;
  for (;;) {
    try {
      return await link.ask(work);
    } catch (error) {
      const isLocked = isDdbError(error) && /S00002|ChunkInTransaction/.test(error.detail.seen ?? '');
      if (!isLocked || performance.now() > until) throw error;
      await delay(200 + 600 * Math.random(), undefined, { signal: ctx.signal });
    }
  }
}

/** Renames verified tables to their final names. A live table is renamed, never dropped. */
export const swapTables: Action<SwapArgs> = {
  name: 'swap-restored-tables',
  impact: 'disruptive',
  args: SwapArgs,
  describe: ({ node, target, tables }) => ({
    commands: tables.flatMap(({ name, staging, replaced }) => [
      ...(replaced
        ? [shell`# on ${node.alias}: renameTable(database("${target}"), "${name}", "${replaced}")`]
        : []),
      shell`# on ${node.alias}: renameTable(database("${target}"), "${staging}", "${name}")`,
    ]),
  }),
  apply: (ctx, { node, target, tables }) =>
    closeAfter(new NodeLink(ctx, node), async (link) => {
      for (const table of tables) {
        await whenUnlocked(ctx, link, (session) => swap(ctx, session, target, table));
        const { name, replaced } = table;
        await noteMovedTable(ctx, { database: target, name });
        ctx.log({
          en: `${target}/${name} now holds the restored data.${replaced ? ` The previous table was renamed to ${replaced}.` : ''}`,
          zh: `${target}/${name} 现为恢复后的数据。${replaced ? `原表已更名为 ${replaced}。` : ''}`,
        });
      }
    }),
};

const changed = (table: string): Text => ({
  en: `Deck did not drop ${table}, because it has changed since the review.`,
  zh: `${table} 在检查之后发生了变化，Deck 未删除该表。`,
});

const dropLater: Remedy = {
  en: 'Check its rows. If you do not need them, drop the table under Backups → Restore points.',
  zh: '请检查表中的数据，确认不再需要后，可在“备份 → 恢复点”页删除该表。',
  targets: ['page restore-points'],
};

/** Returns false if the table has changed since the review. A temporary table without a reviewed state holds only rows of a backup. */
async function dropUnchanged(
  ctx: ActionContext,
  session: DdbSession,
  { reviewedState, ...table }: DropArgs['tables'][number],
): Promise<boolean> {
  if (!(await tableExists(session, table))) return true;
  await requireUnreplicated(session, table.database);
  const { version, isWritten } = wholeOf(await certainState(ctx, table, 0));
  const isTemporary = reviewedState === undefined && isStagingTable(table.name);
  if (!isTemporary && (isWritten || version !== reviewedState)) return false;
  await dropTable(session, table);
  return true;
}

/** Drops temporary and replaced tables. Its arguments accept only names that Deck generated. */
export const dropRestoreTables: Action<DropArgs> = {
  name: 'drop-restore-tables',
  impact: 'disruptive',
  args: DropArgs,
  describe: ({ node, tables }) => ({
    commands: tables.map(
      ({ database, name }) => shell`# on ${node.alias}: dropTable(database("${database}"), "${name}")`,
    ),
  }),
  apply: (ctx, { node, tables, strict }) =>
    closeAfter(new NodeLink(ctx, node), async (link) => {
      for (const table of tables) {
        const object = `${table.database}/${table.name}`;
        const { en, zh } = changed(object);
        if (await whenUnlocked(ctx, link, (session) => dropUnchanged(ctx, session, table)))
          ctx.log({ en: `Dropped ${object}.`, zh: `已删除 ${object}。` });
        else if (strict)
          throw new AppError('RESTORE-TABLE-CHANGED', { ...changed(object), remedy: dropLater });
        else ctx.log({ en: `${en} ${dropLater.en}`, zh: `${zh}${dropLater.zh}` });
      }
    }),
};
