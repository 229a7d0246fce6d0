import {
  fullName,
  onNode,
  readRow,
  TABLES,
  tablesNow,
} from '@/lib/cluster/installations/sessions/old-tables';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { counted } from '@/lib/core/text';
import { ownQuery } from '@/lib/protocols/dolphindb/own-queries';
import { retryTimedOut } from '@/lib/protocols/dolphindb/retry';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { scalar } from '@/lib/protocols/dolphindb/values';
import type { Action, ActionContext } from '@/lib/runs/action';
import { ProbeDataArgs } from '../args';

const ASK_MS = 20_000;
const ROWS = 8;

/** The variables start with `deck`, because a name that a user's shared table has would fail. */
export function writeScript(database: string): string {
  return [
    `deckPath = "${database}"`,
    'if (existsDatabase(deckPath)) { dropDatabase(deckPath) }',
    // One partition per row, because by default a cluster does not add partitions for new values.
    `deckDb = database(deckPath, VALUE, 1..${ROWS})`,
    `deckTable = table(1..${ROWS} as k, 1..${ROWS} as v)`,
    'deckDb.createPartitionedTable(deckTable, "probe", "k").append!(deckTable)',
    ownQuery('exec', 'sum(v)', 'loadTable(deckPath, "probe")'),
  ].join('\n');
}

async function writeAndRead(session: DdbSession, database: string): Promise<void> {
  const sum = Number(scalar(await session.run(writeScript(database), { timeoutMs: ASK_MS })));
  const wanted = (ROWS * (ROWS + 1)) / 2;
  if (sum !== wanted) throw new Error(`read a sum of ${sum}, expected ${wanted}`);
}

const drop = (session: DdbSession, path: string): Promise<unknown> =>
  session.run(`if (existsDatabase("${path}")) { dropDatabase("${path}") }`, { timeoutMs: ASK_MS });

/** Reads only tables that were readable before the upgrade, so that an old fault is not blamed on the new version. */
async function readOld(
  ctx: ActionContext,
  session: DdbSession,
  { database, upgradeId }: ProbeDataArgs,
): Promise<number> {
  // Imported lazily, because the actions themselves do not open the database.
  const before = upgradeId && (await (await import('../record')).readableBefore(upgradeId));
  const all = await tablesNow(session, database);
  const tables = before ? all.filter((table) => before.includes(fullName(table))) : all.slice(0, TABLES);
  for (const table of tables) {
    await readRow(session, table);
    ctx.log({ en: `read from ${fullName(table)}`, zh: `已读取 ${fullName(table)}` });
  }
  return tables.length;
}

async function probe(ctx: ActionContext, node: NodeArgs, args: ProbeDataArgs): Promise<void> {
  const { clusterId, database } = args;
  const used: string[] = [];
  const attempt = async (session: DdbSession): Promise<void> => {
    // The node may still be running the attempt that timed out, so each has its own database.
    const own = used.length === 0 ? database : `${database}_${used.length}`;
    used.push(own);
    try {
      await writeAndRead(session, own);
    } finally {
      if (session.open) await drop(session, own);
    }
    for (const earlier of used.slice(0, -1))
      await drop(session, earlier).catch(() =>
        ctx.log(
          { en: `could not drop the test database ${earlier}`, zh: `未能删除测试数据库 ${earlier}` },
          'err',
        ),
      );
    const read = await readOld(ctx, session, args);
    ctx.log({
      en: `${node.alias}: Deck wrote ${ROWS} test rows and read them back. It also read from ${counted(read, 'existing table')}`,
      zh: `${node.alias}：写入并读回 ${ROWS} 行，读取原有表 ${read} 张`,
    });
  };
  await retryTimedOut(() => onNode(clusterId, node, attempt), ctx.signal);
}

/**
 * Writes rows to a temporary database through one data node, reads them back and drops the database. Then reads the
 * tables that were readable before.
 */
export const probeData: Action<ProbeDataArgs> = {
  name: 'probe-data',
  impact: 'disruptive',
  args: ProbeDataArgs,
  describe: ({ nodes, database }) => ({
    commands: [
      shell`# on ${nodes.map(({ alias }) => alias).join(' or ')}, signed in with the console account:`,
      shell`# database("${database}", VALUE, 1..${ROWS}): write and read ${ROWS} rows, then drop it; read one row from each of up to ${TABLES} other tables`,
    ],
  }),
  async apply(ctx, args) {
    const [node] = args.nodes;
    if (!node) return;
    try {
      await probe(ctx, node, args);
    } catch (caught) {
      ctx.signal.throwIfAborted();
      const { code, text, detail } = toAppError(caught);
      const cause = detail.cause instanceof Error ? detail.cause.message : '';
      throw new AppError('UPGRADE-PROBE', {
        en: `Deck could not write and read test data through ${node.alias}.`,
        zh: `通过 ${node.alias} 读写数据失败。`,
        seen: [code, detail.seen ?? (cause || text.en)].join(': '),
        remedy: {
          en: 'Check this node’s log, then resume or roll back.',
          zh: '请查看该节点日志后继续执行，或回退。',
        },
      });
    }
  },
};
