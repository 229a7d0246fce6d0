// What a rebuild means for the cluster's data. Pure.

import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { isColdVolume } from '@/lib/cluster/storage/directories';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { digestOf } from '@/lib/core/hashes/digest';
import { counted } from '@/lib/core/text';
import { declareOrWait } from '@/lib/core/topology/change-nodes-gone';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import { listed } from '@/lib/operations/custom-files/findings';
import { coldRedundancy } from '@/lib/operations/scaling/cold-chunks';
import { canStart, othersDown, type RebuildFacts } from './facts';
import { asideOf, type Fate } from './fates';
import { when } from './reinstall-findings';

const lostAccounts = ({ node }: Fate): boolean =>
  node.directories.some(({ parameter, contents }) => parameter === 'sysmgmt' && contents?.files.length);

function blockers(cluster: ResolvedCluster, facts: RebuildFacts): Finding[] {
  const { address: host, fates, launchers, installations } = facts;
  const keepers = fates.filter(({ node }) => holdsMetadata(node));
  const isEmpty = ({ starts }: Fate): boolean => starts === 'empty';
  const lacksAny =
    facts.isMissing ||
    facts.isUnfinished ||
    fates.length > 0 ||
    launchers.some(({ getsUnit }) => getsUnit) ||
    installations.some(({ absent }) => absent.length > 0);
  return [
    ...when(
      !lacksAny,
      finding.error('REBUILD-NOTHING', {
        en: `${host} still has its installation and its data.`,
        zh: `${host} 上的安装和数据均完好。`,
        host,
        remedy: { en: 'If its nodes are stopped, start them.', zh: '若其节点已停止，请直接启动。' },
      }),
    ),
    ...when(
      !cluster.spec.ha && keepers.some((fate) => isEmpty(fate) || lostAccounts(fate)),
      finding.error('REBUILD-ONLY-CONTROLLER', {
        en: `${host} has lost the only copy of the cluster’s metadata, so it needs a backup.`,
        zh: `${host} 丢失了集群唯一的一份元数据，需要从备份恢复。`,
        host,
        seen: listed(keepers.flatMap(({ node }) => node.directories.map(({ path }) => path))),
        remedy: cluster.containerized
          ? declareOrWait
          : {
              en: 'If a disk still has these directories, mount it. Otherwise choose “Recover from a lost host…” under Actions on the cluster’s Overview.',
              zh: '若这些目录仍在某块磁盘上，请挂载该磁盘；否则请在集群概览页的“操作”中选择“主机丢失后恢复…”。',
              targets: ['operation recover-controller'],
            },
      }),
    ),
    ...when(
      !facts.online && (canStart(cluster, facts) ? keepers : fates).some(isEmpty),
      finding.error('REBUILD-NO-LEADER', {
        en: `The nodes on ${host} must get their data from the rest of the cluster, which has no leader.`,
        zh: `${host} 上的节点需要从集群的其他节点获取数据，但集群当前没有 leader。`,
        host,
        remedy: {
          en: 'Select and start the other nodes, then try again. If half or more of the controllers have lost their files, declare their hosts permanently lost. Deck then leads you to a new cluster.',
          zh: '请选中并启动其他节点后重试。若半数或以上的控制节点丢失了文件，请声明这些主机已永久丢失，Deck 将引导您改用新集群。',
          targets: ['operation declare-lost'],
        },
      }),
    ),
  ].slice(0, 1);
}

function lossFindings({ address: host, fates, idleDisks, lone, coldShort }: RebuildFacts): Finding[] {
  const paths = fates.flatMap(({ node }) => node.directories.map(({ path }) => path)).sort();
  const outermost = paths.filter((path) => !paths.some((other) => path.startsWith(`${other}/`)));
  const aside = fates.flatMap(asideOf).map(({ path }) => path);
  const starting = (how: Fate['starts']): string[] =>
    fates.flatMap(({ node, starts }) => (starts === how && holdsData(node) ? node.alias : []));
  // A node that keeps its other volumes still loses what its cold volume held.
  const losing = fates.flatMap(({ node, starts }) =>
    holdsData(node) && (starts === 'empty' || (lone?.readOnly && node.directories.some(isColdVolume)))
      ? node.alias
      : [],
  );
  const count = starting('empty').length > 0 ? lone?.count : lone?.readOnly;
  const chunks =
    count !== undefined
      ? { en: counted(count, 'chunk'), zh: ` ${count} 个` }
      : { en: 'all chunks', zh: '所有' };
  return [
    ...when(
      paths.length,
      finding.error('REBUILD-EMPTY', {
        en: `The nodes on ${host} will start without the listed directories. Scheduled jobs, stream data and backups that only the lost disk had do not come back.`,
        zh: `${host} 上的节点将在缺少所列目录的情况下启动。仅存于已丢失磁盘上的定时作业、流数据和备份无法恢复。`,
        host,
        accept: 'word',
        seen: listed([...outermost, ...idleDisks.map((disk) => `not mounted: ${disk}`)]),
        covers: outermost,
        remedy: {
          en: 'If a data disk has survived, first mount it at its old path.',
          zh: '若数据盘仍然完好，请先将其挂载到原路径。',
        },
      }),
    ),
    ...when(
      losing.length > 0 && count !== 0,
      finding.error('SETUP-DATA-LOST', {
        en: `I accept losing ${chunks.en} of ${losing.join(', ')} with no replica on another running node.`,
        zh: `我接受丢失 ${losing.join('、')} 上在其他运行中的节点没有副本的${chunks.zh} chunk。`,
        host,
        accept: 'answer',
        covers: [digestOf([count, ...losing])],
        deletes: 'rows',
        seen: lone?.examples.join('\n'),
        remedy: {
          en: 'First start any other data node that is stopped. After the rebuild, restore the affected tables from a table backup.',
          zh: '请先启动其他已停止的数据节点。重建完成后，请从库表备份恢复受影响的表。',
        },
      }),
    ),
    ...(coldShort?.count ? [coldRedundancy(coldShort)] : []),
    ...when(
      starting('partial').length,
      finding.error('REBUILD-PARTIAL', {
        en: `The volumes of ${starting('partial').join(', ')} stay in use, because they may hold the only replicas. Without the lost logs, the latest rows may be missing, and TSDB tables may be unreadable.`,
        zh: `${starting('partial').join('、')} 的数据卷可能存有唯一的副本，将继续使用。由于日志已丢失，最近写入的数据可能缺失，TSDB 表可能无法读取。`,
        host,
        accept: 'word',
        covers: starting('partial'),
        remedy: {
          en: 'Copy the volumes first. After the rebuild, check the tables, and restore damaged ones from a table backup.',
          zh: '请先复制一份数据卷。重建后请检查各表，并从库表备份恢复受损的表。',
        },
      }),
    ),
    ...when(
      aside.length,
      finding.warning('REBUILD-ASIDE', {
        en: 'These files have survived, but are not safe to use without the lost ones. Deck moves them into folders named .deck-old-… on the same disk.',
        zh: '以下文件仍然存在，但缺少已丢失的文件后无法安全使用。Deck 会将其移入同一磁盘上名为 .deck-old-… 的目录。',
        host,
        accept: 'read',
        covers: aside,
        seen: listed(aside),
        remedy: {
          en: 'The disk needs room for new replicas too. Delete these folders once you have checked the tables.',
          zh: '磁盘还需为新副本留出空间。确认各表正常后，可删除这些目录。',
        },
      }),
    ),
  ];
}

export function rebuildFindings(cluster: ResolvedCluster, facts: RebuildFacts): Finding[] {
  if (facts.findings.some(forbids)) return facts.findings.filter(forbids);
  const blocking = blockers(cluster, facts);
  if (blocking.length > 0) return blocking;
  const down = othersDown(cluster, facts);
  return [
    ...lossFindings(facts),
    ...when(
      !canStart(cluster, facts),
      finding.warning('REBUILD-STAYS-DOWN', {
        en: 'The cluster has no leader, so Deck restores the files but starts no node.',
        zh: '集群当前没有 leader，Deck 只恢复文件，不启动节点。',
        remedy: { en: 'Start the cluster afterwards.', zh: '请在完成后启动集群。' },
      }),
    ),
    ...when(
      down.length > 0 && facts.nodes.some(holdsData),
      finding.warning('REBUILD-REPLICAS-LATER', {
        en: `Deck cannot copy replicas while these data nodes are down: ${down.join(', ')}.`,
        zh: `以下数据节点已停止，Deck 暂时无法补齐副本：${down.join('、')}。`,
        accept: 'read',
        routine: true,
        remedy: {
          en: 'Start them first. Or, once they are back, repair the chunks under Replicas on the Data tab.',
          zh: '请先启动这些节点；或待其恢复后，在“数据”页的“副本”中修复。',
          targets: ['page replicas'],
        },
      }),
    ),
    ...facts.findings,
  ];
}
