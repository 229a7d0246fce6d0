// Where the partitions that a run dropped can be restored from now.
import 'server-only';
import { groupBy } from '@/lib/core/group-by';
import { counted, joinTexts, type Text } from '@/lib/core/text';
import { savedCopies, type Wanted } from '@/lib/partitions/loss/saved-copies';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import type { RestoreOffer, WayBack } from '@/lib/runs/result';
import { readablePlan } from '@/lib/runs/stored-plan';
import { MAX_PARTITIONS } from '@/lib/table-backups/restore/input';
import { chunksDroppedBy } from '@/lib/table-backups/restore-points/dropped-chunks';
import { type Point, pointsOf } from '@/lib/table-backups/restore-points/store';
import { exposedIn } from './backup-check';
import { keptBy } from './kept';
import { restoredSince } from './restored';
import { DropArgs } from './selection';

const NAMED = 5;

const byTable = (chunks: Wanted[]): WayBack['notHeld'] =>
  [...groupBy(chunks, ({ table }) => table)].map(([table, own]) => ({
    table,
    partitions: own.map(({ partition }) => partition),
  }));

const inBatches = <T>(all: T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, at) => all.slice(at * size, (at + 1) * size));

function heldText(restores: RestoreOffer[], isAll: boolean): Text | undefined {
  const ids = [...new Set(restores.map(({ pointId }) => pointId))];
  if (ids.length === 0) return undefined;
  const [noun, verb] = ids.length > 1 ? ['points', 'hold'] : ['point', 'holds'];
  return {
    en: `Restore ${noun} ${ids.join(', ')} ${verb} ${isAll ? 'the' : 'some of the'} dropped partitions.`,
    zh: `恢复点 ${ids.join('、')} 保存着${isAll ? '全部' : '部分'}已删除的分区。`,
  };
}

/** A run notes each batch before its call, so the last batch of an unfinished run may not have been dropped. */
const unfinished: Text = {
  en: 'The run did not finish, so the partitions of its last batch may still exist.',
  zh: '任务未完成，最后一批分区可能仍然存在。',
};

const firstFew = (names: string[], comma: string): string =>
  `${names.slice(0, NAMED).join(comma)}${names.length > NAMED ? ' …' : ''}`;

function partitionWords(chunks: Wanted[]): Text {
  const names = chunks.map(({ table, partition }) => `${table} ${partition}`.trim());
  return {
    en: `${counted(chunks.length, 'dropped partition')} (${firstFew(names, ', ')})`,
    zh: `已删除的 ${chunks.length} 个分区（${firstFew(names, '、')}）`,
  };
}

function restoredText(chunks: Wanted[]): Text | undefined {
  if (chunks.length === 0) return undefined;
  const { en, zh } = partitionWords(chunks);
  return { en: `Deck has since restored ${en}.`, zh: `此后 Deck 已恢复${zh}。` };
}

function olderText(chunks: Wanted[], offers: RestoreOffer[]): Text | undefined {
  const ids = [...new Set(offers.map(({ pointId }) => pointId))];
  if (ids.length === 0) return undefined;
  const { en, zh } = partitionWords(chunks);
  const [noun, verb] = ids.length > 1 ? ['points', 'have'] : ['point', 'has'];
  return {
    en: `Restore ${noun} ${firstFew(ids, ', ')} ${verb} a copy of ${en}, but it may be older and lack later changes.`,
    zh: `恢复点 ${firstFew(ids, '、')} 中有${zh}的副本，但可能较旧，不含此后的变更。`,
  };
}

function renamedText(chunks: Wanted[], { pointId, table }: { pointId: string; table: string }): Text {
  const { en, zh } = partitionWords(chunks);
  return {
    en: `Deck found no copy of ${en} under the table’s present name. Restore point ${pointId} has the table as ${table}. Restore it under a new name, and copy the rows that you need.`,
    zh: `按当前表名未找到${zh}的副本。恢复点 ${pointId} 中该表名为 ${table}。请以新表名恢复该表，再复制所需的行。`,
  };
}

function unsavedText(chunks: Wanted[], isCertain: boolean): Text | undefined {
  if (chunks.length === 0) return undefined;
  const { en, zh } = partitionWords(chunks);
  return isCertain
    ? {
        en: `No restore point holds ${en}, so that data is gone.`,
        zh: `没有恢复点保存${zh}，这些数据已无法找回。`,
      }
    : { en: `Deck found no restore point that holds ${en}.`, zh: `Deck 未找到保存${zh}的恢复点。` };
}

const unreadText = (ids: string[]): Text => ({
  en: `The data may be in ${firstFew(ids, ', ')}, which Deck cannot read now or has only off-site. Verify or fetch that backup, then open this run again.`,
  zh: `数据可能在 ${firstFew(ids, '、')} 中，但 Deck 目前无法读取，或只有其异地副本。请校验或取回该备份，然后重新打开此任务。`,
});

/** Judges by the manifests of the restore points that exist now. Undefined if the run has dropped nothing. */
export async function wayBack(runId: string): Promise<WayBack | undefined> {
  const { clusterId, status, endedAt, plan } = await db().run.findUniqueOrThrow({ where: { id: runId } });
  const type = { name: 'drop-partitions', args: DropArgs };
  const [step] = stepsOf(readablePlan({ plan }) ?? { stages: [] }, type, { skipInvalid: true });
  if (!step) return undefined;
  const { database, tables } = step.args;
  const [ids, kept, exposed] = await Promise.all([
    chunksDroppedBy(runId, database),
    keptBy(runId),
    exposedIn(runId),
  ]);
  const all: Wanted[] = tables.flatMap(({ table, chunks }) =>
    chunks
      .filter(({ id, partition }) => ids.has(id) && !kept.has(`${table} ${partition}`.trim()))
      .map((chunk) => ({ ...chunk, table, isExposed: exposed.has(chunk.id) })),
  );
  if (all.length === 0) return undefined;
  const until = endedAt ?? new Date();
  const isOwn = ({ pinNote }: Point): boolean => pinNote?.drops.some((each) => each.runId === runId) ?? false;
  // A later restore point has the partitions if they were restored in between.
  const rank = (point: Point): number => (isOwn(point) ? 0 : point.takenAt <= until ? 1 : 2);
  const points = (await pointsOf({ clusterId })).sort((a, b) => rank(a) - rank(b));
  const restored = await restoredSince({ clusterId, database, since: until }, all, points);
  const dropped = all.filter((each) => !restored.has(each));
  const { copies, unread } = await savedCopies({ clusterId, database }, dropped, points, isOwn);
  const offersOf = (chunks: Wanted[]): RestoreOffer[] =>
    [...groupBy(chunks, (each) => copies.get(each)?.pointId ?? '')].flatMap(([pointId, own]) =>
      byTable(own).flatMap(({ table, partitions: names }) =>
        inBatches(names, MAX_PARTITIONS).map((partitions) => ({ pointId, database, table, partitions })),
      ),
    );
  const restores = offersOf(dropped.filter((each) => copies.get(each)?.isExact));
  const left = dropped.filter((each) => !copies.get(each)?.isExact);
  const listed = left.filter((each) => copies.get(each)?.table === each.table);
  const renamed = left.filter((each) => copies.has(each) && copies.get(each)?.table !== each.table);
  const former = renamed[0] && copies.get(renamed[0]);
  const older = offersOf(listed);
  const sentences = [
    restoredText([...restored]),
    heldText(restores, left.length === 0 && restored.size === 0),
    olderText(listed, older),
    former && renamedText(renamed, former),
    unsavedText(
      left.filter((each) => !copies.has(each)),
      unread.length === 0,
    ),
    unread.length > 0 ? unreadText(unread) : undefined,
    status === 'succeeded' ? undefined : unfinished,
  ];
  const text = sentences.filter((each) => each !== undefined).reduce((said, next) => joinTexts(said, next));
  return { text, restores, older, notHeld: byTable(left) };
}
