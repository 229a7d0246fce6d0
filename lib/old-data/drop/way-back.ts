// Where the partitions that a run dropped can be restored from now.
import 'server-only';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { isAppError } from '@/lib/core/errors';
import { groupBy } from '@/lib/core/group-by';
import { counted, joinTexts, type Text } from '@/lib/core/text';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import type { RestoreOffer, WayBack } from '@/lib/runs/result';
import { MAX_PARTITIONS } from '@/lib/table-backups/restore/input';
import { chunksDroppedBy } from '@/lib/table-backups/restore-points/dropped-chunks';
import { readManifest } from '@/lib/table-backups/restore-points/files';
import type { DatabaseSummary, Manifest } from '@/lib/table-backups/restore-points/manifest';
import { isUsable } from '@/lib/table-backups/restore-points/retention';
import { type Point, pointsOf } from '@/lib/table-backups/restore-points/store';
import { keptBy } from './kept';
import { DropArgs } from './selection';

/** A page waits this long for all manifests. */
const READ_MS = 8000;
/** What a table's newest backups do not hold, older ones hardly will. */
const READS_PER_TABLE = 3;
const NAMED = 5;

type Dropped = DropArgs['tables'][number]['chunks'][number] & { table: string };

async function manifestOf(point: Point, signal: AbortSignal): Promise<Manifest | undefined> {
  if (point.isUnreachable || signal.aborted) return undefined;
  const reading = withHost(point.hostId, (conn) => readManifest(conn, point, { timeoutMs: READ_MS }));
  return untilAborted(reading, signal).catch((error: unknown) => {
    if (!isAppError(error) && !signal.aborted) throw error;
    return undefined;
  });
}

const byTable = (chunks: Dropped[]): WayBack['notHeld'] =>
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

/** A copy of a dropped partition that is older, or is under a table's former name. */
type OtherCopy = { pointId: string; formerName: string | undefined };

function goneText(left: Dropped[], unread: string[], other: OtherCopy | undefined): Text {
  const names = left.slice(0, NAMED).map(({ table, partition }) => `${table} ${partition}`.trim());
  const more = left.length > NAMED ? ' …' : '';
  const en = `${counted(left.length, 'dropped partition')} (${names.join(', ')}${more})`;
  const zh = `已删除的 ${left.length} 个分区（${names.join('、')}${more}）`;
  if (other?.formerName)
    return {
      en: `Deck found no copy of ${en} under the table’s present name. Restore point ${other.pointId} has the table as ${other.formerName}. Restore it under a new name, and copy the rows that you need.`,
      zh: `按当前表名未找到${zh}的副本。恢复点 ${other.pointId} 中该表名为 ${other.formerName}。请以新表名恢复该表，再复制所需的行。`,
    };
  if (unread.length === 0 && other)
    return {
      en: `No restore point holds the last state of ${en}. Restore point ${other.pointId} has an older copy of at least one, without its later changes.`,
      zh: `没有恢复点保存${zh}在删除前的最新数据。恢复点 ${other.pointId} 中至少有其中一个分区的较早副本，但不含此后的变更。`,
    };
  if (unread.length === 0)
    return {
      en: `No restore point holds ${en}, so that data is gone.`,
      zh: `没有恢复点保存${zh}，这些数据已无法找回。`,
    };
  return {
    en: `Deck found no restore point that holds ${en}. The data may be in ${unread.join(', ')}, which Deck cannot read now or has only off-site.`,
    zh: `Deck 未找到保存${zh}的恢复点。数据可能在 ${unread.join('、')} 中，但 Deck 目前无法读取，或只有其异地副本。`,
  };
}

/** Returns the newest backup of a database before a time that is left only as an off-site copy. */
async function offsiteOnly(
  clusterId: string,
  database: string,
  until: Date,
  local: Point[],
): Promise<string[]> {
  const copies = await db().offsiteCopy.findMany({
    where: { sourceClusterId: clusterId, takenAt: { lte: until } },
    orderBy: { takenAt: 'desc' },
  });
  const newest = copies.find(({ databases }) =>
    (databases as unknown as DatabaseSummary[]).some(({ path }) => path === database),
  );
  return newest && !local.some(({ id }) => id === newest.pointId) ? [newest.pointId] : [];
}

/** Judges by the manifests of the restore points that exist now. Undefined if the run has dropped nothing. */
export async function wayBack(runId: string): Promise<WayBack | undefined> {
  const { clusterId, status, endedAt, plan } = await db().run.findUniqueOrThrow({ where: { id: runId } });
  const type = { name: 'drop-partitions', args: DropArgs };
  const [step] = stepsOf(plan as unknown as Plan, type, { skipInvalid: true });
  if (!step) return undefined;
  const { database, tables } = step.args;
  const [ids, kept] = await Promise.all([chunksDroppedBy(runId, database), keptBy(runId)]);
  let left: Dropped[] = tables.flatMap(({ table, chunks }) =>
    chunks
      .filter(({ id, partition }) => ids.has(id) && !kept.has(`${table} ${partition}`.trim()))
      .map((chunk) => ({ ...chunk, table })),
  );
  if (left.length === 0) return undefined;
  const until = endedAt ?? new Date();
  const isOwn = ({ pinNote }: Point): boolean => pinNote?.drops.some((each) => each.runId === runId) ?? false;
  const points = (await pointsOf({ clusterId }))
    .filter((point) => point.status === 'unverified' || isUsable(point, database))
    .filter((point) => isOwn(point) || point.takenAt <= until)
    .sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
  const restores: RestoreOffer[] = [];
  const unread: string[] = [];
  const others = new Map<string, OtherCopy>();
  const reads = new Map<string, number>();
  const signal = AbortSignal.timeout(READ_MS);
  for (const point of points) {
    const saved = point.databases.find(({ path }) => path === database)?.tables.map(({ name }) => name) ?? [];
    const named = saved.filter((name) => left.some(({ table }) => table === name));
    // A table may have been renamed since.
    const keys = (named.length > 0 ? named : saved)
      .map((name) => `${point.policyId}/${name}`)
      .filter((key) => isOwn(point) || (reads.get(key) ?? 0) < READS_PER_TABLE);
    if (left.length === 0 || keys.length === 0) continue;
    for (const key of keys) reads.set(key, (reads.get(key) ?? 0) + 1);
    const manifest = await manifestOf(point, signal);
    if (!manifest && named.length > 0) unread.push(point.id);
    const copies = new Map(
      (manifest?.databases.find(({ path }) => path === database)?.tables ?? []).flatMap(
        ({ name, partitions }) => partitions.map((each) => [each.chunkId, { ...each, table: name }] as const),
      ),
    );
    const isHeld = ({ table, id, version }: Dropped): boolean => {
      const copy = copies.get(id);
      // Older manifests have no versions. The run has compared such a restore point by its time.
      return copy?.table === table && (copy.version === undefined ? isOwn(point) : copy.version === version);
    };
    for (const { table, partitions: all } of byTable(left.filter(isHeld)))
      for (const partitions of inBatches(all, MAX_PARTITIONS))
        restores.push({ pointId: point.id, database, table, partitions });
    left = left.filter((each) => !isHeld(each));
    for (const { table, id } of left) {
      const name = copies.get(id)?.table;
      if (name && !others.has(id))
        others.set(id, { pointId: point.id, formerName: name === table ? undefined : name });
    }
  }
  const held = heldText(restores, left.length === 0);
  if (left.length > 0) unread.push(...(await offsiteOnly(clusterId, database, until, points)));
  const other = left.map(({ id }) => others.get(id)).find(Boolean);
  const text = held && left.length === 0 ? held : joinTexts(held, goneText(left, unread, other));
  return {
    text: status === 'succeeded' ? text : joinTexts(text, unfinished),
    restores,
    notHeld: byTable(left),
  };
}
