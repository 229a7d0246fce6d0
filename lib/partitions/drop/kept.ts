// Reviewed partitions that are still there after the drop, because they changed.
import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { counted } from '@/lib/core/text';
import { onStorageLeader, type Storage } from '@/lib/operations/replicas/health/snapshot';
import type { Amount } from '@/lib/partitions/loss/types';
import type { Tx } from '@/lib/platform/db/client';
import { pathOf } from '@/lib/protocols/dolphindb/dfs-path';
import { databaseChunks } from '@/lib/protocols/dolphindb/replicas';
import type { ActionContext } from '@/lib/runs/action';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { SafetyRule } from '@/lib/runs/rules';
import { tableNames } from './facts';
import type { DropArgs } from './selection';

const KEPT = 'drop-kept';
const REVIEWED = 'drop-reviewed';
const NAMED = 5;
const LISTED = 1000;

/** Logs and stores them, and returns their number. A partition that was deleted and written again counts too. */
export async function noteKept(
  ctx: ActionContext,
  storage: Storage,
  { database, tables }: DropArgs,
): Promise<number> {
  const listed = await onStorageLeader(storage, (session) => databaseChunks(session, database));
  const present = new Set(listed.flatMap(({ id, path }) => [id, path.replace(/^\/+/, '/')]));
  const names = tables.some(({ table }) => table)
    ? await tableNames(storage, database)
    : new Map<string, string>();
  const kept = tables.flatMap(({ table, index, chunks }) => {
    // A table that was created again may have another index.
    const current = [...names].find(([, name]) => name === table)?.[0] ?? index;
    const pathTo = (partition: string): string => pathOf(database) + partition + (current && `/${current}`);
    return chunks
      .filter(({ id, partition }) => present.has(id) || present.has(pathTo(partition)))
      .map(({ partition }) => `${table} ${partition}`.trim());
  });
  await saveObservation(ctx.runId, KEPT, kept);
  if (kept.length > 0) ctx.log(changed(kept).text, 'err');
  return kept.length;
}

/** Returns the reviewed partitions that a drop has kept, each after the name of its table. */
export const keptBy = async (runId: string): Promise<Set<string>> =>
  new Set(await observation<string[]>(runId, KEPT));

type Dropped = Pick<Amount, 'partitions' | 'rows'> & { bytes: number };

/** Stores the size of the reviewed partitions, which cannot be measured after the drop. */
export async function noteAmount(tx: Tx, runId: string, amount: Amount): Promise<void> {
  const { partitions, rows, hotBytes, coldBytes } = amount;
  const value = { partitions, rows, bytes: hotBytes + coldBytes };
  await tx.runObservation.create({ data: { runId, name: REVIEWED, value } });
}

/** Returns what a finished drop has deleted. It is unknown if the drop kept some of the reviewed partitions. */
export async function droppedBy(runId: string): Promise<Dropped | undefined> {
  const kept = await observation<string[]>(runId, KEPT);
  return kept?.length === 0 ? observation<Dropped>(runId, REVIEWED) : undefined;
}

function changed(kept: string[]): AppError {
  const more = kept.length > NAMED ? ' …' : '';
  const named = kept.slice(0, NAMED);
  return new AppError('DROP-PARTITIONS-KEPT', {
    en: `Deck kept ${counted(kept.length, 'partition')} that had been written, replaced or renamed since the review: ${named.join(', ')}${more}`,
    zh: `有 ${kept.length} 个分区在检查之后被写入、替换或所属表被重命名，Deck 已将其保留：${named.join('、')}${more}`,
    seen: kept.slice(0, LISTED).join('\n'),
    remedy: {
      en: 'Find out what writes to these dates. If the rows can go, back them up and start a new drop.',
      zh: '请查明是谁在写入这些日期的数据。若可以删除，请先备份，再重新发起删除。',
    },
  });
}

/** Ends a drop with a warning if it kept partitions. */
export const keptPartitionsRule: SafetyRule = {
  name: 'kept-partitions',
  hooks: ({ kind }) =>
    kind === 'drop-partitions'
      ? {
          after: {
            title: { en: 'Every reviewed partition is gone.', zh: '已确认的分区均已删除。' },
            async run({ runId }) {
              const kept = (await observation<string[]>(runId, KEPT)) ?? [];
              return kept.length > 0 ? changed(kept) : undefined;
            },
          },
        }
      : undefined,
};
