import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { compareVersions } from '@/lib/core/lint/version';
import type { Remedy } from '@/lib/core/text';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { nodesOf } from '@/lib/core/topology/nodes';
import { versionLine } from '@/lib/inventory/packages/name';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { db } from '@/lib/platform/db/client';
import { isRehearsed } from './unfinished-change';

/** Facts for enabling high availability or reverting it. */
export interface HaFacts {
  /** Where backups go. */
  baseDir?: string;
  rehearsed?: boolean;
  back?: {
    /** The run that made the change. */
    of: string;
    /** Whether the run got as far as replacing files. */
    switched: boolean;
  };
}

/** Returns the facts for a change that replaces all controllers. `undoes` is the run being reverted. */
export async function haFacts(
  cluster: ResolvedCluster,
  { ha }: NodeChange,
  undoes?: string,
): Promise<HaFacts | undefined> {
  if (ha === undefined) return undefined;
  if (ha) {
    const { baseDir } = await backupSettings(cluster.id);
    const rehearsed = await isRehearsed(cluster.id);
    return { rehearsed, ...(baseDir && { baseDir }) };
  }
  const run = await db().run.findUniqueOrThrow({
    where: { id: undoes ?? '' },
    include: { steps: { where: { stageKey: 'switch', attempt: { gt: 0 } }, select: { key: true } } },
  });
  return { back: { of: run.id, switched: run.steps.length > 0 } };
}

/** The first release of each line for which DolphinDB documents the procedure. */
const FIRST = ['2.00.12.8', '2.00.13.5', '3.00.1.4'];
const release = (version: string) => version.split('.').slice(0, 3).join('.');

/**
 * Returns whether controllers of this version can form a new Raft group and rebuild their metadata from the data
 * nodes.
 */
export function canGather(version: string): boolean {
  const first = FIRST.findLast(
    (each) =>
      versionLine(each) === versionLine(version) && compareVersions(release(each), release(version)) <= 0,
  );
  return first !== undefined && compareVersions(version, first) >= 0;
}

function turningOn(ha: HaFacts, version: string | undefined, rehearse: boolean): Finding[] {
  const risk = finding.warning('SETUP-HA-RISK', {
    en: 'DolphinDB warns that switching to high availability is high-risk: partitions may go missing, become inconsistent, or reappear after deletion. After the switch, Deck checks that no databases, tables, rows or users are missing. Deck also keeps the current controller’s files, so you can return to a single controller',
    zh: 'DolphinDB 官方将切换到高可用列为高风险操作：分区可能丢失、不一致，或在删除后重新出现。切换后，Deck 会核对数据库、表、行数和用户有无缺失，并保留原控制节点的文件，以便恢复为单控制节点',
    accept: 'read',
    remedy: {
      en: 'First stop all applications that write to the cluster. The backup that Deck takes during this change contains metadata and configuration, not table data.',
      zh: '请先停止所有向集群写入的应用。Deck 在本次变更中创建的备份只含元数据和配置，不含表数据。',
    },
  });
  const old = version !== undefined && !canGather(version);
  return [
    ...(old
      ? [
          finding.error('SETUP-HA-VERSION', {
            en: `DolphinDB ${version} does not support switching to high availability. First upgrade to one of these versions: 2.00.12.8 or a later 2.00.12 patch; 2.00.13.5 or a later 2.x version; 3.00.1.4 or a later 3.x version`,
            zh: `${version} 版本不支持此变更。请先升级到 2.00.13.5 及以上（2.x）或 3.00.1.4 及以上（3.x）；2.00.12.8 起的 2.00.12 补丁版本也可以`,
            seen: version,
          }),
        ]
      : []),
    ...(version === undefined
      ? [
          finding.warning('SETUP-HA-VERSION', {
            en: 'I confirm that the servers run one of these DolphinDB versions: 2.00.12.8 or a later 2.00.12 patch; 2.00.13.5 or a later 2.x version; 3.00.1.4 or a later 3.x version.',
            zh: '我确认服务器版本为 2.00.13.5 及以上（2.x）、3.00.1.4 及以上（3.x），或 2.00.12.8 起的 2.00.12 补丁版本。',
            accept: 'answer',
          }),
        ]
      : []),
    risk,
    ...(rehearse || ha.rehearsed
      ? []
      : [
          finding.warning('SETUP-HA-REHEARSAL', {
            en: 'I have tested this change on a copy of the cluster. (If you have no copy, do not confirm this. Run a rehearsal first, which enables high availability and then disables it again. After a rehearsal, you no longer need to confirm this.)',
            zh: '我已在按本集群复制出的测试集群上演练过此变更。（若没有测试集群，请勿确认此项，先在本集群上演练：Deck 会启用高可用，随后再恢复为单控制节点。演练之后无需再确认此项。）',
            accept: 'answer',
          }),
        ]),
  ];
}

/** Validates a change that replaces all controllers. Pure. */
export function haFindings(
  { ha, version }: { ha?: HaFacts | undefined; version?: string | undefined },
  { rehearse = false }: { rehearse?: boolean | undefined },
): Finding[] {
  return ha && !ha.back ? turningOn(ha, version, rehearse) : [];
}

/** Returns findings for data nodes that are not running. Metadata that only they have would be missing. */
export function offlineFindings({ spec }: ResolvedCluster, online: readonly string[] = []): Finding[] {
  return nodesOf(spec, 'datanode')
    .filter(({ alias }) => !online.includes(alias))
    .map(({ alias, host }) =>
      finding.error('SETUP-HA-OFFLINE', {
        en: `${alias} is not running. Start the cluster first. All data nodes must be running, because the new controllers rebuild the cluster’s metadata from them`,
        zh: `${alias} 未运行，请先启动集群。新控制节点要从数据节点重建元数据，因此所有数据节点都必须在运行`,
        alias,
        host,
      }),
    );
}

/** Returns the downtime and how the result is verified. */
export function haConsequences({ ha }: NodeChange, rehearse = false): Remedy[] {
  if (ha === undefined) return [];
  if (!ha)
    return [
      {
        en: 'The cluster restarts once.',
        zh: '集群将停止并重新启动一次。',
      },
    ];
  return [
    {
      en: `Downtime: ${rehearse ? 'three' : 'two'} restarts of the cluster and a metadata backup, usually a few minutes.`,
      zh: `集群将停止并启动${rehearse ? '三' : '两'}次，停机时间约为${rehearse ? '三' : '两'}次重启加一次元数据备份，通常为数分钟。`,
    },
    {
      en: 'After high availability is enabled, Deck checks that no databases, tables, rows or users are missing. The original controller’s files and metadata stay unchanged.',
      zh: '变更前统计数据库、表、行数和用户，变更后逐项核对。原控制节点的配置文件和元数据保持不变。',
    },
    {
      en: 'The new controllers get the current controller’s RSA keys, which the scheduled jobs of all nodes depend on.',
      zh: '新控制节点沿用原控制节点的 RSA 密钥，各节点的定时作业都依赖这些密钥。',
    },
    {
      en: 'Enabling high availability does not add replicas to existing data. If the data has only one replica, add more afterwards with “Restore replicas…” on the Maintenance → Scaling page.',
      zh: '已有数据的副本数不变；若为单副本，请在完成后到“运维 → 扩缩容”中执行“补齐副本…”。',
      targets: ['operation restore-replicas'],
    },
    ...(rehearse
      ? [
          {
            en: 'This is a rehearsal: Deck enables high availability, then switches the cluster back to its single controller. Data written in between would be lost, so if there is any, Deck asks before it switches back.',
            zh: '本次为演练：结束后恢复由原控制节点管理集群。其间写入的数据会因此丢失，如有写入，Deck 会先请您确认。',
          },
        ]
      : []),
  ];
}
