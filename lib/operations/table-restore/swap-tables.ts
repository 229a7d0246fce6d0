import { setTimeout as delay } from 'node:timers/promises';
import { closeAfter } from '@/lib/closing';
import { shell } from '@/lib/commands/quote';
import { isDdbError } from '@/lib/dolphindb/errors';
import type { DdbSession } from '@/lib/dolphindb/session';
import { dropTable, renameTables, tableExists } from '@/lib/dolphindb/table-restore';
import { AppError } from '@/lib/errors';
import { NodeLink } from '@/lib/restore-points/node-job';
import type { Action, ActionContext } from '@/lib/runs/action';
import { DropArgs, SwapArgs } from './args';

const LOCKED_MS = 5 * 60_000;

type Swap = SwapArgs['tables'][number];

function nameTaken(database: string, { name, staging }: Swap): AppError {
  return new AppError('RESTORE-NAME-TAKEN', {
    en: `A client created the table ${database}/${name} during the restore. Deck did not replace that table. The restored data is in the table ${staging}.`,
    zh: `恢复期间有客户端创建了 ${database}/${name}，Deck 未替换该表。恢复的数据位于表 ${staging}。`,
    remedy: {
      en: 'Stop the client that created the conflicting table, and rename or drop that table. Then resume the run.',
      zh: '请停止该客户端，重命名或删除它创建的表，然后继续执行该任务。',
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
async function swap(session: DdbSession, database: string, table: Swap): Promise<void> {
  const { name, staging, replaced } = table;
  const exists = (each: string) => tableExists(session, { database, name: each });
  const [isLive, isAside] = [await exists(name), replaced !== undefined && (await exists(replaced))];
  if (!(await exists(staging))) {
    if (isLive && (isAside || !replaced)) return;
    throw stagingMissing(database, table);
  }
  if (!isLive) return renameTables(session, database, [[staging, name]]);
  if (!replaced || isAside) throw nameTaken(database, table);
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
async function whenUnlocked(
  ctx: ActionContext,
  link: NodeLink,
  work: (session: DdbSession) => Promise<void>,
) {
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
        await whenUnlocked(ctx, link, (session) => swap(session, target, table));
        const { name, replaced } = table;
        ctx.log({
          en: `${target}/${name} now holds the restored data.${replaced ? ` The previous table was renamed to ${replaced}.` : ''}`,
          zh: `${target}/${name} 现为恢复后的数据。${replaced ? `原表已更名为 ${replaced}。` : ''}`,
        });
      }
    }),
};

/** Drops temporary and replaced tables. Its arguments accept only names that Deck generated. */
export const dropRestoreTables: Action<DropArgs> = {
  name: 'drop-restore-tables',
  args: DropArgs,
  describe: ({ node, tables }) => ({
    commands: tables.map(
      ({ database, name }) => shell`# on ${node.alias}: dropTable(database("${database}"), "${name}")`,
    ),
  }),
  apply: (ctx, { node, tables }) =>
    closeAfter(new NodeLink(ctx, node), async (link) => {
      for (const table of tables) {
        await whenUnlocked(ctx, link, (session) => dropTable(session, table));
        ctx.log({
          en: `Dropped ${table.database}/${table.name}.`,
          zh: `已删除 ${table.database}/${table.name}。`,
        });
      }
    }),
};
