import 'server-only';
import { z } from 'zod';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { grouped } from '@/lib/core/format/exact';
import { digestOf } from '@/lib/core/hashes/digest';
import { databaseRule } from '@/lib/core/input/patterns';
import { expecting } from '@/lib/core/input/rule';
import { isKeptTable, isStagingTable, originalName } from '@/lib/core/names/restore-names';
import type { Case, Operation } from '@/lib/operations/operation';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import {
  type UnseenNodes,
  unseenNodeFindings,
  unseenNodes,
} from '@/lib/operations/replicas/health/unseen-nodes';
import { permanent, tableUsers } from '@/lib/operations/review/words';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { isReplicated, tableExists } from '@/lib/protocols/dolphindb/table-restore';
import { to } from '@/lib/runs/result';
import { MINUTE, stage, stepOn } from '@/lib/runs/steps';
import type { DropArgs } from './args';
import { dropFindings } from './defect-findings';
import { replicated } from './guard';
import { onRestoreNode } from './source';
import { dropRestoreTables } from './swap-tables';
import { type PartitionState, tableState, wholeOf } from './table-state';

const Name = z
  .string()
  .min(1)
  .max(512)
  .regex(/^\P{Cc}*$/u, expecting({ en: 'a table name', zh: '表名' }, 'quotes'));
const Input = z.object({
  clusterId: z.string().max(64),
  database: z
    .string()
    .max(512)
    .regex(/^dfs:\/\/\P{Cc}*$/u, databaseRule),
  table: Name,
});
type Input = z.infer<typeof Input>;

interface Facts {
  unseen: UnseenNodes;
  /** Absent if there is no such table, or a node blocks the drop. */
  found?: {
    node: NodeArgs;
    state: PartitionState;
    serverVersion: string;
    replicated: boolean;
    hasOriginal: boolean;
  };
}

async function gatherFacts(cluster: ResolvedCluster, { database, table: name }: Input): Promise<Facts> {
  const storage = storageOf(cluster);
  const unseen = await unseenNodes(storage);
  const [node] = storage.dataNodes;
  if (!node || unseenNodeFindings(unseen).length > 0 || originalName(name) === name) return { unseen };
  return onRestoreNode(cluster.id, node, async (session) => {
    if (!(await tableExists(session, { database, name }))) return { unseen };
    const state = await tableState(cluster.id, { database, name }, 0);
    const found = {
      node,
      state: wholeOf(state),
      serverVersion: (await version(session)).number,
      replicated: await isReplicated(session, database),
      hasOriginal: await tableExists(session, { database, name: originalName(name) }),
    };
    return { unseen: state.unseen, found };
  });
}

function validate({ input: { database, table }, facts: { unseen, found } }: Case<Input, Facts>): Finding[] {
  const object = `${database}/${table}`;
  const original = originalName(table);
  const blockers = unseenNodeFindings(unseen);
  if (blockers.length > 0) return blockers;
  if (!found)
    return [
      finding.error('KEPT-TABLE-UNKNOWN', {
        en: `${object} does not exist, or is not a table that a restore has left.`,
        zh: `${object} 不存在，或不是恢复留下的表。`,
        remedy: {
          en: 'Choose a table from the list under Backups → Restore points.',
          zh: '请从“备份 → 恢复点”页的列表中选择。',
          targets: ['page kept-tables', 'page restore-points'],
        },
      }),
    ];
  if (found.replicated) return [replicated(database)];
  const rows = grouped(found.state.rows);
  return [
    isKeptTable(table) &&
      !found.hasOriginal &&
      finding.warning('KEPT-TABLE-ONLY', {
        en: `The table ${original} does not exist, so ${table} may be the only copy of its data. A restore may have stopped during the switch.`,
        zh: `表 ${original} 不存在，${table} 可能是其数据的唯一副本。某次恢复可能在切换时中断了。`,
        accept: 'answer',
        remedy: {
          en: 'Resume that restore first, or rename this table back.',
          zh: '请先继续执行该恢复任务，或将此表改回原名。',
        },
      }),
    isStagingTable(table) &&
      finding.info('KEPT-TABLE-TEMPORARY', {
        en: 'This is the temporary table of a restore that did not finish. Without it, you may have to start that restore again instead of resuming it.',
        zh: '这是某次未完成的恢复留下的临时表。删除后，该恢复任务可能无法继续执行，需要重新发起。',
        remedy: {
          en: 'To finish that restore, resume it instead of dropping this table.',
          zh: '如需完成该恢复，请继续执行该任务，不要删除此表。',
        },
      }),
    // Only a client that was writing before the switch still has a handle to a kept table.
    ...(isKeptTable(table) ? dropFindings(found.serverVersion) : []),
    finding.warning('KEPT-TABLE-DROP', {
      en: `Deck drops ${object} permanently. Rows in the table: ${rows}. Rows that were written after the backup may exist only there.`,
      zh: `Deck 将永久删除 ${object}，表中共 ${rows} 行。备份之后写入的数据可能只存在于该表中。`,
      accept: 'word',
      covers: [digestOf([object, found.state.version, rows])],
      deletes: 'rows',
      remedy: {
        en: 'Copy the rows that you need first.',
        zh: '请先复制需要的数据。',
      },
    }),
  ].filter((each) => each !== false);
}

const dropping = { en: 'Drop the table', zh: '删除表' };

/** Drops a table that a restore has kept or left behind, unless it changes after the review. */
export const dropKeptTable: Operation<Input, Facts> = {
  kind: 'drop-kept-table',
  // A stopped restore stays resumable: it checks its copies before it overwrites anything.
  policy: {
    effect: 'none',
    resumeAfter: ['none', 'start-stop'],
  },
  help: {
    summary: { en: 'Drop a table that a restore has left', zh: '删除恢复后遗留的表' },
    notes: '`table` is the name of a `…_before_…` or `…_restoring_…` table in `database`.',
  },
  example: { database: 'dfs://market', table: 'trades_before_20300115_020000' },
  outcome: {
    changes: { en: 'The table and its rows are deleted.', zh: '删除该表及其数据。' },
    back: permanent,
  },
  clientEffect: tableUsers,
  result: { text: { en: 'The table is dropped.', zh: '表已删除。' }, links: [to.points] },
  family: 'tableRestore',
  input: Input,
  title: ({ input: { database, table } }) => ({
    en: `Drop ${database}/${table}`,
    zh: `删除 ${database}/${table}`,
  }),
  gatherFacts,
  validate,
  plan({ input: { database, table: name }, facts: { found } }) {
    if (!found) return [];
    const { node, state } = found;
    const args: DropArgs = { node, tables: [{ database, name, reviewedState: state.version }], strict: true };
    return [stage('drop', dropping, [stepOn(node, dropRestoreTables, dropping, args, 60 * MINUTE)], 1)];
  },
};
