import type { NodeArgs } from '@/lib/cluster/records/node';
import { AppError } from '@/lib/core/errors/errors';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { howToDisable } from '@/lib/operations/scaling/removed-nodes';

export const notDeployedByDeck: Finding = finding.error('DESTROY-NOT-OWN', {
  en: 'Deck has not deployed this cluster, so it created none of its files.',
  zh: '该集群并非由 Deck 部署，主机上没有 Deck 为其创建的文件。',
  remedy: {
    en: 'If it was taken over, you can stop it in Deck. “Remove from Deck…” deletes its record, or a draft, and leaves the files on the hosts.',
    zh: '如果是接管的集群，可在 Deck 中停止。“从 Deck 移除…”可删除其记录或草稿，主机上的文件会保留。',
    targets: ['POST /clusters/{clusterId}/delete'],
  },
});

export const nothingAside: Finding = finding.error('DESTROY-STATE', {
  en: 'This cluster has no files that are waiting for this step.',
  zh: '该集群没有等待此步骤处理的文件。',
  remedy: {
    en: 'The order is destroy, then destroy-finalize or destroy-revert. Finish an interrupted destroy first. A destroyed cluster is named NAME-destroyed-ID.',
    zh: '操作顺序为先 destroy，再 destroy-finalize 或 destroy-revert；中断的销毁须先完成。已销毁集群的名称为“原名称-destroyed-ID”。',
  },
});

export const unreachable = (host: string, seen: string): Finding =>
  finding.error('DESTROY-HOST-SILENT', {
    en: `Deck cannot inspect ${host}.`,
    zh: `Deck 无法检查 ${host}。`,
    host,
    seen,
    remedy: {
      en: 'Bring the host back and try again. If it is lost, choose “Skip these hosts”, or list it in the input’s skipHosts.',
      zh: '请恢复该主机后重试。若主机已无法恢复，请选择“跳过这些主机”，或将其写入输入的 skipHosts。',
      targets: ['field skipHosts'],
    },
  });

export const leftAlone = (host: string, paths: string[]): Finding =>
  finding.warning('DESTROY-LEFT', {
    en: `Deck leaves out ${paths.join(', ')} on ${host}: the host is skipped, or the cluster’s files are not there. Any nodes, services and data in that place stay as they are.`,
    zh: `Deck 不会处理 ${host} 上的 ${paths.join('、')}：该主机已跳过，或未在其中找到本集群的文件。那里的节点、系统服务和数据保持原样。`,
    host,
    covers: paths,
    accept: 'read',
    remedy: {
      en: 'If a disk is not mounted, mount it first. If a skipped host returns, destroy the cluster again to clear it.',
      zh: '如有磁盘未挂载，请先挂载。跳过的主机恢复后，可再次销毁该集群以清理该主机。',
    },
  });

export function coldInS3({ nodeSettings }: ClusterSpec): Finding[] {
  const entries = nodeSettings.flatMap(({ name, value }) => (name === 'coldVolumes' ? value.split(',') : []));
  const inS3 = entries.map((each) => each.trim()).filter((each) => each.startsWith('s3://'));
  if (inS3.length === 0) return [];
  return [
    finding.warning('DESTROY-COLD-S3', {
      en: 'Deck does not delete the cluster’s cold data in S3. A new cluster with the same paths could overwrite it.',
      zh: 'Deck 不会删除该集群存放在 S3 中的冷数据。使用相同路径的新集群可能覆盖这些数据。',
      seen: inS3.join('\n'),
      remedy: {
        en: 'Once you have deleted the cluster’s files, delete the objects under the listed paths yourself.',
        zh: '删除集群文件之后，请自行删除所列路径下的对象。',
      },
    }),
  ];
}

export const notDeleted = (host: string, paths: string[]): Finding => ({
  ...leftAlone(host, paths),
  remedy: {
    en: 'When the host or its disk is back, choose “Delete the files…” again.',
    zh: '主机或磁盘恢复后，请再次选择“删除文件…”。',
    targets: ['operation destroy-finalize'],
  },
});

export const notPutBack = (host: string, paths: string[]): Finding => ({
  ...leftAlone(host, paths),
  remedy: {
    en: 'If a disk is not mounted, mount it first. If the host or disk returns later, use “deck run destroy-revert” to put its files back.',
    zh: '如有磁盘未挂载，请先挂载。若主机或磁盘日后恢复，请通过“deck run destroy-revert”放回其文件。',
    targets: ['operation destroy-revert'],
  },
});

export const stillAside = (host: string, paths: string[]): Finding =>
  finding.error('DESTROY-STILL-ASIDE', {
    en: `The cluster came back without its files on ${host}, which are still set aside.`,
    zh: `撤销销毁时未放回 ${host} 上的文件，它们仍处于移开状态。`,
    host,
    seen: paths.join('\n'),
    remedy: {
      en: 'Put them back with “deck run destroy-revert”. If you no longer need them, move the listed directories away.',
      zh: '请通过“deck run destroy-revert”将其放回。如已不再需要，请移走所列目录。',
      targets: ['operation destroy-revert'],
    },
  });

export const stopFirst = (host: string, aliases: string[]): Finding =>
  finding.error('DESTROY-RUNNING', {
    en: `Deck cannot put files back on ${host} while these nodes run: ${aliases.join(', ')}.`,
    zh: `以下节点仍在运行，Deck 无法放回 ${host} 上的文件：${aliases.join('、')}。`,
    host,
    remedy: { en: 'Stop these nodes, then try again.', zh: '请停止这些节点后重试。' },
  });

export function stillRuns(nodes: NodeArgs[]): Finding {
  const aliases = nodes.map(({ alias, address }) => `${alias} (${address})`);
  const how = howToDisable(nodes);
  return finding.error('DESTROY-RUNNING', {
    en: `These nodes are running, although Deck has stopped or removed them: ${aliases.join(', ')}.`,
    zh: `以下节点已被 Deck 停止或移除，但仍在运行：${aliases.join('、')}。`,
    remedy: {
      en: `Destroy the cluster again, which stops its current nodes. If that does not help: ${how.en}`,
      zh: `请重新发起销毁，以停止集群现有的节点。如仍未解决：${how.zh}`,
    },
  });
}

export const notWritable = (host: string, dirs: string[]): Finding =>
  finding.error('DESTROY-NOT-WRITABLE', {
    en: `Deck cannot move the cluster’s files on ${host}, because it cannot write to their directories.`,
    zh: `Deck 对 ${host} 上的相关目录没有写权限，无法移动集群的文件。`,
    host,
    seen: dirs.join('\n'),
    remedy: {
      en: 'Give the user that runs DolphinDB write access to the listed directories, then try again.',
      zh: '请为运行 DolphinDB 的用户授予所列目录的写权限，然后重试。',
    },
  });

export const asideInUse = (host: string, seen: string): Finding =>
  finding.error('DESTROY-IN-USE', {
    en: `A process, mount, backup or cluster uses the files that were set aside on ${host}.`,
    zh: `${host} 上已移开的文件正被进程、挂载点、备份或其他集群使用。`,
    host,
    seen,
    remedy: {
      en: 'Stop, unmount or move what uses the listed paths, then try again.',
      zh: '请停止、卸载或迁走占用所列路径的对象，然后重试。',
    },
  });

export const notInspected = ({ because, seen }: CannotTell): AppError =>
  new AppError('DESTROY-UNCHECKED', {
    en: `Deck could not tell which files belong to this cluster alone. ${because.en}`,
    zh: `Deck 无法确定哪些文件仅属于该集群。${because.zh}`,
    seen,
    remedy: {
      en: 'Correct the cause and try again. If permission was denied, let the user that runs DolphinDB read the listed paths. To leave the host as it is, list it in the input’s skipHosts.',
      zh: '请排除原因后重试。如果是权限不足，请允许运行 DolphinDB 的用户读取所列路径。如需保持该主机原样，请将其写入输入的 skipHosts。',
      targets: ['field skipHosts'],
    },
  });
