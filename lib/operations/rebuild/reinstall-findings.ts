// What stands in the way of reinstalling a host, and what Deck cannot put back. Pure.
import { occupied } from '@/lib/cluster/installations/claim';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { namesOf } from '@/lib/core/topology/nodes';
import { surveyFindings } from '@/lib/operations/custom-files/findings';
import type { Reinstall } from './types';

export const when = (condition: unknown, item: Finding): Finding[] => (condition ? [item] : []);

export const noPackage: Finding = finding.error('REBUILD-NO-PACKAGE', {
  en: 'Deck has no package for the version that this cluster runs.',
  zh: 'Deck 没有该集群所运行版本的安装包。',
  remedy: {
    en: 'Add the package on the Packages page, then choose “Scan again…” on the cluster’s Overview.',
    zh: '请在“安装包”页添加该安装包，然后在集群的概览页选择“重新扫描…”。',
    targets: ['operation rescan', 'page packages'],
  },
});

function blockers({ address: host, installations, nodes, isMissing }: Reinstall): Finding[] {
  const running = nodes.filter(
    ({ isRunning, directories }) => isRunning && (isMissing || directories.some((dir) => dir.essential)),
  );
  const keys = nodes.flatMap(({ alias, lostKeys }) => lostKeys.map((path) => `${alias}: ${path}`));
  return [
    ...when(
      keys.length,
      finding.error('REBUILD-TDE-KEYS', {
        en: `The encryption keys (TDEKeyDir) are missing on ${host}. Deck has no copy, and encrypted tables cannot be read without them.`,
        zh: `${host} 上缺少加密密钥（TDEKeyDir）。Deck 没有密钥的副本，缺少密钥将无法读取加密表。`,
        host,
        seen: keys.join('\n'),
        remedy: {
          en: 'Put your copy of the key files into the listed directories, readable by the nodes’ user, then try again. If no copy exists, restore table backups into a new cluster.',
          zh: '请将您保存的密钥文件放入所列目录，确保节点的运行用户可以读取，然后重试。若没有任何副本，请将库表备份恢复到新集群。',
        },
      }),
    ),
    ...installations.flatMap(({ at, takenBy }) =>
      takenBy ? findingOf(occupied(host, at.dir, `cluster ${takenBy}`)) : [],
    ),
    ...when(
      running.length,
      finding.error('REBUILD-RUNNING', {
        en: `These nodes still run on ${host}: ${namesOf(running)}.`,
        zh: `以下节点仍在 ${host} 上运行：${namesOf(running, 'zh')}。`,
        host,
        remedy: { en: 'Stop them, then try again.', zh: '请先停止这些节点，然后重试。' },
      }),
    ),
  ];
}

export function reinstallFindings(cluster: ResolvedCluster, facts: Reinstall, others: string[]): Finding[] {
  const { address: host, installations, licence, peers } = facts;
  const isBare = installations.some((each) => each.isBare);
  return [
    ...blockers(facts),
    ...facts.launchers.flatMap(({ findings }) => findings),
    ...when(
      !licence && !cluster.containerized && installations.some(({ hasLicence }) => !hasLicence),
      finding.warning('REBUILD-LICENCE', {
        en: `Deck has no copy of the cluster’s licence, so ${host} would get the one in the package.`,
        zh: `Deck 没有该集群授权许可的副本，${host} 将使用安装包自带的授权许可。`,
        host,
        accept: 'read',
        remedy: {
          en: 'To use your own, first put dolphindb.lic back in the directory where the executable was.',
          zh: '如需使用自己的授权许可，请先将 dolphindb.lic 放回可执行文件原来所在的目录。',
        },
      }),
    ),
    ...when(
      isBare && (peers.length === 0 || cluster.containerized),
      finding.warning('REBUILD-OWN-FILES', {
        en: `Deck has no copy of files that were added to ${host} by hand, such as scripts or Compose overrides.`,
        zh: `Deck 没有手动添加到 ${host} 的文件（如脚本或 Compose 覆盖文件）的副本。`,
        host,
        remedy: {
          en: 'If the nodes need such files to start, put them back first.',
          zh: '若节点启动时需要这些文件，请先将其放回。',
        },
      }),
    ),
    ...surveyFindings(facts.customFiles),
    ...when(
      others.length,
      finding.info('REBUILD-OTHER-CLUSTERS', {
        en: `This run leaves the other clusters on ${host} alone: ${others.join(', ')}.`,
        zh: `本任务不涉及 ${host} 上的其他集群：${others.join('、')}。`,
        remedy: {
          en: 'Rebuild the host in each one that lost its files.',
          zh: '若它们的文件也已丢失，请分别重建该主机。',
        },
        host,
      }),
    ),
  ];
}
