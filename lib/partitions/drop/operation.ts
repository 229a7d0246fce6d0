import 'server-only';
import { z } from 'zod';
import { grouped } from '@/lib/core/format/exact';
import { formatBytes } from '@/lib/core/format/units';
import { DayOrMonth } from '@/lib/core/input/dates';
import { counted } from '@/lib/core/text';
import type { Operation } from '@/lib/operations/operation';
import { tableUsers } from '@/lib/operations/review/words';
import { DatabasePath } from '@/lib/partitions/database-change';
import { readingMs } from '@/lib/partitions/loss/intact';
import { pinHolder } from '@/lib/partitions/loss/pin';
import type { Loss } from '@/lib/partitions/loss/types';
import { type DescribeResult, to } from '@/lib/runs/result';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import { dropReviewed } from './action';
import { noteExposed } from './backup-check';
import { type DropFacts, dropFacts } from './facts';
import { dropFindings } from './findings';
import { droppedBy, noteAmount } from './kept';
import { shapeOf } from './rehearsals';
import { rehearseDrop } from './rehearse';
import { countOf } from './selection';
import { wayBack } from './way-back';

const Input = z.object({
  clusterId: z.string().max(64),
  database: DatabasePath,
  before: DayOrMonth,
});

const rehearsing = { en: 'Rehearse the drop on a scratch database', zh: '在临时数据库上预演删除' };

const describe: DescribeResult = async ({ id }) => {
  const [amount, dropped] = await Promise.all([droppedBy(id), wayBack(id)]);
  if (!amount) return { dropped };
  const { partitions, rows, bytes } = amount;
  return {
    dropped,
    text: {
      en: `Deck dropped ${counted(partitions, 'partition')} with ${grouped(rows)} rows, which freed about ${formatBytes(bytes)}.`,
      zh: `已删除 ${partitions} 个分区，共 ${grouped(rows)} 行，释放约 ${formatBytes(bytes)}。`,
    },
  };
};

/** Drops the partitions of a database that lie wholly before a day. See docs/adr/083-dropping-partitions.md. */
export const dropPartitions: Operation<z.infer<typeof Input>, DropFacts, Loss | undefined> = {
  kind: 'drop-partitions',
  // A resumed run checks every partition again.
  policy: { effect: 'none', resumeAfter: ['none', 'start-stop', 'files'] },
  help: {
    summary: { en: 'Drop the partitions of a database before a date', zh: '删除某日期之前的分区' },
    notes:
      'Drops the partitions of `database` that lie wholly before the day `before` (`YYYY-MM-DD`), in all its partitioned tables. It needs the administrator role, and the database’s path as `consent.word`. The key of DROP-PARTITIONS confirms exactly the partitions of that review.',
  },
  example: { database: 'dfs://market', before: '2025-01-01' },
  outcome: {
    changes: {
      en: 'The reviewed partitions and their rows are deleted from all replicas. The partition scheme stays.',
      zh: '从所有副本中删除已检查的分区及其数据，分区方案保持不变。',
    },
    back: {
      en: 'Only by restoring the partitions from a restore point that holds them.',
      zh: '只能从保存了这些分区的恢复点恢复。',
    },
  },
  clientEffect: tableUsers,
  result: { text: { en: 'The drop is complete.', zh: '分区删除已完成。' }, links: [to.tables], describe },
  family: 'none',
  actions: [rehearseDrop, dropReviewed],
  input: Input,
  title: ({ input: { database, before } }) => ({
    en: `Drop the partitions of ${database} before ${before}`,
    zh: `删除 ${database} 中 ${before} 之前的分区`,
  }),
  gatherFacts: dropFacts,
  validate: ({ facts, input }) => dropFindings(facts, input.before),
  // An approval covers the plan, so it holds nothing that changes by itself, such as sizes or restore points.
  plan({ input: { database, before }, facts: { found } }) {
    if (!found?.db.dates) return [];
    const { tables } = found.selection;
    const count = countOf(tables);
    const dropping = { en: `Drop ${counted(count, 'partition')}`, zh: `删除 ${count} 个分区` };
    const shape = shapeOf(found.db, found.db.dates.level);
    const timeoutMs = 60 * MINUTE + count * 5000 + readingMs(found.loss);
    return [
      { ...clusterStage(rehearseDrop, rehearsing, shape, 30 * MINUTE), pauseAfter: true },
      clusterStage(dropReviewed, dropping, { database, before, tables }, timeoutMs),
    ];
  },
  summary: () => ({ deletesData: true }),
  show: ({ facts: { found } }) => found?.loss,
  async record(tx, { input: { before }, facts: { found } }, { id, actor }) {
    if (!found) return;
    await pinHolder(tx, found.loss, { runId: id, before }, actor);
    await noteExposed(tx, id, found.exposed);
    await noteAmount(tx, id, found.loss);
  },
};
