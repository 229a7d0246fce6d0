import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { declareOrWait } from '@/lib/core/topology/change-nodes-gone';
import { nodeDirectoriesOn, reservedDirectory } from '@/lib/table-backups/offsite/fetch-directory';
import { directoryRule, isBackupDirectory } from '@/lib/table-backups/offsite-storage/check-location';
import { reviewDirectory } from '@/lib/table-backups/restore-points/identity';
import { readerOf } from './table-stages';
import type { Recovery } from './types';

export const hasSeveral: Finding = finding.error('RECOVERY-HIGH-AVAILABILITY', {
  en: 'This cluster has several controllers, so one lost host does not lose its metadata.',
  zh: '该集群有多个控制节点，丢失一台主机不会丢失元数据。',
  remedy: {
    en: 'Rebuild the host, or replace it on the Maintenance → Scaling page.',
    zh: '请重建该主机，或在“运维 → 扩缩容”页更换主机。',
    targets: ['page scaling'],
  },
});

export const noMajority = (hosts: string[]): Finding =>
  finding.error('RECOVERY-HIGH-AVAILABILITY', {
    en: `Without ${hosts.join(', ')}, the controllers have no majority. DolphinDB documents no recovery from that.`,
    zh: `缺少 ${hosts.join('、')} 后，控制节点已不足多数。DolphinDB 没有提供这种情况下的恢复方法。`,
    remedy: declareOrWait,
  });

export const othersSilent = (hosts: string[]): Finding =>
  finding.error('RECOVERY-HOST-SILENT', {
    en: `A recovery needs all other hosts of the cluster, but these are gone too: ${hosts.join(', ')}.`,
    zh: `恢复需要集群的其他所有主机，但以下主机也已失联：${hosts.join('、')}。`,
    remedy: declareOrWait,
  });

export const notSpare = (host: string): Finding =>
  finding.error('RECOVERY-SPARE', {
    en: `${host} is not on the Hosts page, or already has nodes of this cluster.`,
    zh: `${host} 不在“主机”页中，或已有本集群的节点。`,
    remedy: {
      en: 'Add the spare on the Hosts page, and choose it here.',
      zh: '请先在“主机”页添加备用主机，再在此选择。',
      targets: ['page hosts'],
    },
  });

export const hostSilent = (host: string): Finding =>
  finding.error('RECOVERY-HOST-SILENT', {
    en: `${host} does not respond.`,
    zh: `${host} 无响应。`,
    host,
    remedy: {
      en: 'Reinstall the host at this address, or choose a spare host.',
      zh: '请在该地址上重装主机，或选择一台备用主机。',
    },
  });

export const metadataThere = ({ alias, address }: NodeArgs): Finding =>
  finding.error('RECOVERY-METADATA-PRESENT', {
    en: `${address} still has metadata of ${alias}, which may be newer than any backup. Deck would set it aside.`,
    zh: `${address} 上仍有 ${alias} 的元数据，可能比任何备份都新。Deck 会将其移走。`,
    host: address,
    accept: 'word',
    remedy: {
      en: 'Start the node instead, or rebuild the host if only its installation is gone. Confirm only if that metadata is damaged.',
      zh: '请改为启动该节点；如果只是安装目录丢失，请重建主机。仅在该元数据已损坏时才确认。',
    },
  });

export const movedEarlier: Finding = finding.error('RECOVERY-FILES-MOVED', {
  en: 'I have moved back the files that the unfinished recovery from table backups set aside.',
  zh: '未完成的库表备份恢复曾移走部分文件，我已将其移回。',
  accept: 'answer',
  remedy: {
    en: 'Finish the recovery from table backups instead. Confirm only if every directory that its log lists has its files again.',
    zh: '请改为完成从库表备份的恢复。仅当该任务日志所列的每个目录都已恢复原有文件时才确认。',
  },
});

/** Checks a directory that the user chose, on each host that reads table backups. */
export async function directoryProblems(recovery: Recovery, typed: string | undefined): Promise<Finding[]> {
  if (!typed) return [];
  const directory = typed.replace(/\/+$/, '');
  if (!isBackupDirectory(directory)) return [finding.error('OFFSITE-DIRECTORY', directoryRule)];
  const found: Finding[] = [];
  for (const hostId of new Set(recovery.sources.map((source) => readerOf(recovery, source).hostId))) {
    const reserved = reservedDirectory(directory, await nodeDirectoriesOn(hostId));
    found.push(...(reserved ? [reserved] : await reviewDirectory({ hostId, directory })));
  }
  return found;
}
