import 'server-only';
import type { Operation } from '@/lib/operations/operation';
import { tableUsers } from '@/lib/operations/review/words';
import { to } from '@/lib/runs/result';
import { POINT_NOTE } from '@/lib/table-backups/restore-points/words';
import { rehearsalGate, restoreKinds } from '../rehearsal/gate';
import { restoreTableRights, restoreUsers } from './accounts';
import { gatherRestoreFacts, objectOf, type RestoreFacts } from './facts';
import { directoryOf, restoreFindings } from './findings';
import { RestoreInput } from './input';
import { onlyAdds } from './live-partitions';
import { restoreBeside } from './load-tables';
import { keepPartitions, replacePartitions, stagePartitions } from './partitions';
import { keptName, planRestore } from './plan';
import { describeRestore } from './result';
import { total } from './select';
import { restoreSummary } from './summary';
import { attachNames } from './surroundings/attach';
import { listGaps } from './surroundings/result';
import { dropRestoreTables, swapTables } from './swap-tables';
import { copyRestorePoint, deleteRestoreCopy } from './workspace';

/** One row of the review's table. */
export interface RestoreLine {
  /** Such as `dfs://db/table`. */
  target: string;
  partitions: number;
  rows: number;
  bytes: number;
  replaces: boolean;
  /** The table exists, but none of the selected partitions does. */
  addsPartitions?: boolean | undefined;
  liveRows?: number | undefined;
  keptAs?: string | undefined;
}

export interface RestorePreview {
  lines: RestoreLine[];
  nodeAlias: string;
  directory: string;
}

/** Restores databases, a table or partitions from a restore point. */
export const tableRestore: Operation<RestoreInput, RestoreFacts, RestorePreview> = {
  kind: 'table-restore',
  summary: restoreSummary,
  policy: {
    effect: 'change',
    resumeAfter: ['none', 'start-stop'],
  },
  help: {
    summary: { en: 'Restore tables from a restore point', zh: '从恢复点恢复库表' },
    notes: `${POINT_NOTE} To restore only part of the restore point, set \`database\`, \`table\` or \`partitions\`. Without \`newDatabase\` or \`newTable\`, the restore replaces the current data. With \`includeGrants\`, recreated tables get the grants that they had. With \`withoutRehearsal\`, a restore into new databases does not wait for a rehearsal. If the restore point belongs to another cluster, give that cluster’s name or id in \`sourceClusterId\`.`,
  },
  example: { pointId: 'POINT_ID', database: 'dfs://market', newDatabase: 'dfs://market_copy' },
  outcome: {
    changes: { en: 'Tables are restored from the restore point.', zh: '从恢复点恢复库表。' },
    back: {
      en: 'Drop what the restore created. Data that it replaced stays in separate tables, unless you chose to discard it.',
      zh: '删除恢复时新建的库表。除非选择了丢弃，被替换的数据会另存为单独的表。',
    },
  },
  clientEffect: tableUsers,
  result: {
    text: { en: 'The restore is complete.', zh: '恢复已完成。' },
    links: [to.tables, to.points],
    describe: describeRestore,
  },
  family: 'tableRestore',
  actions: [
    restoreTableRights,
    restoreUsers,
    restoreBeside,
    keepPartitions,
    replacePartitions,
    stagePartitions,
    attachNames,
    listGaps,
    dropRestoreTables,
    swapTables,
    copyRestorePoint,
    deleteRestoreCopy,
  ],
  input: RestoreInput,
  title({ cluster, input: { database, table, partitions, newDatabase, newTable } }) {
    const what = database && (table ? `${database}/${table}` : database);
    if (!what) return { en: `Restore databases on ${cluster.name}`, zh: `在 ${cluster.name} 上恢复数据库` };
    const target = [newDatabase ?? database, newTable ?? table].filter(Boolean).join('/');
    const renamed = target === what ? { en: '', zh: '' } : { en: ` as ${target}`, zh: `，另存为 ${target}` };
    return {
      en: `Restore ${partitions ? 'partitions of ' : ''}${what}${renamed.en} on ${cluster.name}`,
      zh: `在 ${cluster.name} 上恢复 ${what}${partitions ? ' 的分区' : ''}${renamed.zh}`,
    };
  },
  gatherFacts: (cluster, input) => gatherRestoreFacts(cluster, input),
  validate: restoreFindings,
  plan: planRestore,
  prerequisites: ({
    cluster,
    input,
    facts,
    facts: { node, serverVersion, manifest, targets, databases, part },
  }) =>
    rehearsalGate(
      cluster.id,
      {
        node,
        directory: directoryOf(facts),
        version: serverVersion,
        restores: targets.flatMap(({ from, table, to, exists }) => {
          const existing = part.partitions ? 'partitions' : exists ? 'table' : 'new-table';
          const scheme = manifest.databases.find(({ path }) => path === from)?.scheme;
          return restoreKinds(
            { tables: [table], scheme },
            to.database in databases ? existing : 'new-database',
          );
        }),
      },
      { withoutRehearsal: input.withoutRehearsal },
    ),
  show: (it) => ({
    nodeAlias: it.facts.node.alias,
    directory: directoryOf(it.facts),
    lines: it.facts.targets.map((target) => ({
      target: objectOf(target.to),
      partitions: target.table.partitions.length,
      rows: total(target.table.partitions, 'rows'),
      bytes: total(target.table.partitions, 'bytes'),
      replaces: target.exists && !onlyAdds(it.facts),
      addsPartitions: onlyAdds(it.facts) || undefined,
      liveRows: target.liveRows,
      // The name ends with the time at which the run starts.
      keptAs: !it.input.discardReplaced && keptName(it, target) ? `${target.to.name}_before_…` : undefined,
    })),
  }),
};
