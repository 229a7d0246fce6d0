import 'server-only';
import { z } from 'zod';
import { controllersOf } from '@/lib/cluster/records/layout';
import { formatBytes } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import type { Case, Operation } from '@/lib/operations/operation';
import { harmless } from '@/lib/operations/review/words';
import { db } from '@/lib/platform/db/client';
import { Prisma } from '@/lib/platform/db/generated/client';
import type { PlanStage } from '@/lib/runs/plan';
import { type DescribeResult, to } from '@/lib/runs/result';
import { MINUTE, type Plannable, stage, stepOn } from '@/lib/runs/steps';
import { databaseFolder, pointId, policyRoot } from '@/lib/table-backups/restore-points/layout';
import { pointsOf } from '@/lib/table-backups/restore-points/store';
import { tablesText } from '@/lib/table-backups/restore-points/words';
import { rehearsalGate } from '../rehearsal/gate';
import type { DatabaseArgs } from './args';
import { checkDatabase } from './check';
import { completePointAction } from './complete-point';
import { copyDatabase } from './copy';
import { applyRetention } from './delete';
import { type DatabaseEstimate, estimate, neededBytes } from './estimate';
import { type BackupFacts, gatherBackupFacts } from './facts';
import { backupFindings, settingsObstacle } from './findings';
import { requireComplete } from './left-out';
import { prepareBackup } from './prepare';
import { saveSettings } from './settings';

const Input = z.object({ clusterId: z.string().max(64), policyId: z.string().max(64) });
type It = Case<z.infer<typeof Input>, BackupFacts>;

const HOUR = 60 * MINUTE;

/** The numbers shown in the review. */
export interface BackupReview {
  databases: DatabaseEstimate[];
  destination: string;
  neededBytes: number;
  freeBytes?: number | undefined;
}

function plan({ id, at, cluster, facts: { policy, node, server, hostIds } }: It): PlanStage[] {
  if (!node || !server) return [];
  const target = { root: policyRoot(policy), pointId: pointId(at, id), node };
  const databases = server.databases.map(({ path }) => path);
  const one = <A extends object>(
    action: Plannable<A>,
    title: Text,
    args: NoInfer<A>,
    timeoutMs: number,
    key = action.name,
  ) => stage(key, title, [{ ...stepOn(node, action, title, args, timeoutMs), key }], 1);
  const perDatabase = (action: Plannable<DatabaseArgs>, title: (database: string) => Text) =>
    databases.map((database) => {
      const tables = policy.selection.find((each) => each.database === database)?.tables;
      const args = { ...target, database, databaseCount: databases.length, ...(tables && { tables }) };
      return one(action, title(database), args, 72 * HOUR, `${action.name}#${databaseFolder(database)}`);
    });
  const settings = one(
    saveSettings,
    { en: 'Save users, permissions and function views', zh: '保存用户、权限和函数视图' },
    { ...target, controllers: controllersOf(cluster) },
    10 * MINUTE,
  );
  return [
    one(
      prepareBackup,
      { en: 'Prepare the directory', zh: '准备备份目录' },
      { ...target, databases },
      2 * HOUR,
    ),
    // All copies come first, which keeps the databases as close in time as they can be.
    ...perDatabase(copyDatabase, (name) => ({ en: `Copy ${name}`, zh: `复制 ${name}` })),
    ...(policy.includeSettings && !settingsObstacle(cluster, server) ? [settings] : []),
    ...perDatabase(checkDatabase, (name) => ({
      en: `Store and verify ${name}`,
      zh: `保存并校验 ${name}`,
    })),
    one(
      completePointAction,
      { en: 'Create the restore point', zh: '生成恢复点' },
      { ...target, databases, policy: { id: policy.id, name: policy.name } },
      2 * HOUR,
    ),
    ...(databases.length > 1
      ? [
          one(
            requireComplete,
            { en: 'Check that no database was left out', zh: '确认没有数据库被跳过' },
            target,
            10 * MINUTE,
          ),
        ]
      : []),
    one(
      applyRetention,
      { en: 'Delete expired restore points', zh: '删除过期的恢复点' },
      { policyId: policy.id, hosts: hostIds.map((hostId) => ({ hostId })) },
      6 * HOUR,
    ),
  ];
}

const describe: DescribeResult = async ({ id, clusterId }) => {
  const row = await db().restorePoint.findFirst({ where: { clusterId, runId: id }, select: { id: true } });
  const [point] = row ? await pointsOf({ clusterId, id: row.id }) : [];
  if (!point) return undefined;
  const { en, zh } = tablesText(point.databases.flatMap(({ tables }) => tables));
  const size = formatBytes(point.sizeBytes);
  const added = formatBytes(point.newBytes);
  const isMove = (await db().serverMove.count({ where: { clusterId, policyId: point.policyId ?? '' } })) > 0;
  return {
    text:
      point.status === 'unverified'
        ? {
            en: `Deck backed up ${en}, but could not verify the backup.`,
            zh: `已备份 ${zh}，但未能校验该备份。`,
          }
        : { en: `Deck backed up ${en}.`, zh: `已备份 ${zh}。` },
    advice: {
      en: `Restore point ${point.id} holds ${size}, of which ${added} is new. A drill shows whether it can be restored.`,
      zh: `恢复点 ${point.id} 共 ${size}，其中新增 ${added}。可通过演练确认其能否恢复。`,
    },
    ...(isMove && { links: [to.move, to.points] }),
  };
};

/** Creates a restore point of the tables that a policy selects. */
export const tableBackup: Operation<z.infer<typeof Input>, BackupFacts, BackupReview> = {
  kind: 'table-backup',
  policy: {
    effect: 'none',
    resumeAfter: ['none', 'start-stop'],
  },
  help: {
    summary: { en: 'Back up tables', zh: '备份库表' },
    notes: '`policyId` is the name or id of a backup policy.',
  },
  example: { policyId: 'nightly' },
  outcome: {
    changes: {
      en: 'Deck writes a new restore point, and deletes those that have expired under its policy.',
      zh: 'Deck 生成一个新的恢复点，并按策略删除过期的恢复点。',
    },
    back: harmless,
  },
  clientEffect: {
    impact: 'writes',
    text: {
      en: 'Writers. Each batch blocks writes to its partitions, and the final stage blocks writes to the whole database. A blocked write fails with error S00002, and the client must retry it. Queries keep working.',
      zh: '写入数据的客户端。每批备份会阻塞该批分区的写入，收尾阶段会阻塞整个数据库的写入。被阻塞的写入会报错 S00002，需由客户端重试。查询照常进行。',
    },
  },
  result: {
    text: { en: 'The table backup is complete.', zh: '库表备份已完成。' },
    links: [to.points],
    describe,
  },
  family: 'tableBackup',
  actions: [
    checkDatabase,
    completePointAction,
    copyDatabase,
    applyRetention,
    requireComplete,
    prepareBackup,
    saveSettings,
  ],
  input: Input,
  title: ({ cluster, facts: { policy } }) => ({
    en: `Back up tables of ${cluster.name} (${policy.name})`,
    zh: `备份 ${cluster.name} 的库表（${policy.name}）`,
  }),
  gatherFacts: (cluster, { policyId }) => gatherBackupFacts(cluster, policyId),
  validate: ({ cluster, facts, state }) => backupFindings(cluster, facts, state),
  plan,
  prerequisites: ({ cluster, facts: { node, policy, server } }) =>
    node &&
    server &&
    rehearsalGate(
      cluster.id,
      { node, directory: policy.directory, version: server.version, restores: [] },
      { backedUp: server.tables.flatMap(({ engine }) => engine ?? []) },
    ),
  show({ facts: { policy, node, server, disk, previous } }) {
    const databases = estimate(server?.databases ?? [], previous);
    const destination = `${node?.address ?? policy.nodeAlias}:${policy.directory}`;
    return { databases, destination, neededBytes: neededBytes(databases), freeBytes: disk?.freeBytes };
  },
  async record(tx, { input }, run) {
    await tx.backupPolicy.update({
      where: { id: input.policyId },
      data: { lastRunId: run.id, startError: Prisma.DbNull },
    });
  },
};
