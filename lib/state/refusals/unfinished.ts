// Why an unfinished operation keeps others out, and the words for its ways out.
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { RemedyTarget } from '@/lib/core/remedies/target';
import type { Remedy, Text } from '@/lib/core/text';
import type { UnfinishedKind } from '@/lib/state/operation-table';
import type { Unfinished } from '../types';

export type WayName = 'resume' | keyof Unfinished['exits'];

const LABELS: Record<WayName, Text> = {
  resume: { en: 'Resume', zh: '继续' },
  finish: { en: 'Finish', zh: '完成' },
  repeat: { en: 'Run it again', zh: '重新发起' },
  revert: { en: 'Revert', zh: '撤销' },
  close: { en: 'Close upgrade without rollback', zh: '强制结束' },
};

const rollBack = { en: 'Roll back', zh: '回退' };

const OWN_LABELS: Partial<Record<UnfinishedKind, Partial<Record<WayName, Text>>>> = {
  'open-upgrade': { finish: { en: 'Make it permanent', zh: '确认完成' }, revert: rollBack },
  upgrade: { finish: { en: 'Replan remaining steps', zh: '重新规划剩余步骤' }, revert: rollBack },
  rollback: { repeat: rollBack },
  rehearsal: { finish: { en: 'Keep high availability', zh: '保留高可用' } },
};

export const labelOf = (kind: UnfinishedKind, way: WayName): Text => OWN_LABELS[kind]?.[way] ?? LABELS[way];

/** Returns a remedy that names only these ways. The page of the unfinished run has a button for each. */
export function waysRemedy({ kind, title, exits, run }: Unfinished, ways: WayName[]): Remedy {
  const labels = ways.map((way) => labelOf(kind, way));
  const en = labels.map((label) => label.en.toLowerCase()).join(', or ');
  const zh = labels.map((label) => label.zh).join('，或');
  const operations = ways.flatMap((way) =>
    way === 'resume' ? [] : (`operation ${exits[way]?.operation}` as RemedyTarget),
  );
  if (!run || kind === 'upgrade' || kind === 'rollback')
    return {
      en: `First go to the Maintenance → Upgrade page, and ${en}.`,
      zh: `请先在“运维 → 升级”页${zh}。`,
      targets: [...operations, 'page upgrade'],
    };
  return {
    en: `First open “${title.en}” on the Runs tab, and ${en}.`,
    zh: `请先在“任务”页打开“${title.zh}”，然后${zh}。`,
    targets: [...operations, 'page runs'],
  };
}

export const destroyed: Finding = finding.error('CLUSTER-DESTROYED', {
  en: 'This cluster has been destroyed, fully or in part.',
  zh: '该集群已销毁，或销毁尚未完成。',
  remedy: {
    en: 'Open it under “Destroyed” on the Clusters page. There you can finish (operations destroy and destroy-finalize), or bring it back while its files exist (destroy-revert).',
    zh: '请在“集群”页的“已销毁”中打开该集群，完成销毁（操作 destroy 和 destroy-finalize），或在文件删除前撤销销毁（destroy-revert）。',
    targets: ['page clusters'],
  },
});

export function heldBy({ kind, title, exits }: Unfinished): Finding {
  switch (kind) {
    case 'open-upgrade':
      return finding.error('UPGRADE-OPEN', {
        en: `Deck blocks this operation until you finalize or roll back “${title.en}”. A rollback needs the backup made for the upgrade, and after this operation the cluster would no longer match that backup.`,
        zh: `“${title.zh}”尚未确认完成或回退，不能执行此操作，否则集群将与回退所需的备份不一致。`,
        remedy: { en: 'First finalize the upgrade, or roll it back.', zh: '请先确认完成升级，或回退升级。' },
      });
    case 'upgrade':
    case 'rollback':
      return finding.error('UPGRADE-UNFINISHED', {
        en: `“${title.en}” is unfinished. Deck blocks this operation, because some hosts may have the new binaries while others have the old ones.`,
        zh: `“${title.zh}”尚未完成，各主机上的程序版本可能不一致，因此不能执行此操作。`,
        remedy: {
          en: 'First resume the upgrade, roll it back or close it.',
          zh: '请先继续升级、回退或强制结束。',
        },
      });
    case 'node-change':
    case 'rehearsal':
      return finding.error('SETUP-SWITCHED', {
        en: 'A change of nodes was interrupted. Do not start nodes now: they could start at the wrong addresses or with empty metadata directories, and the cluster could lose its record of databases and partitions.',
        zh: '节点变更已中断。此时请勿启动节点：节点的地址可能有误，元数据目录可能为空，启动后集群可能丢失数据库和分区的元数据。',
        remedy: { en: 'First resume or revert the change.', zh: '请先继续执行或撤回该变更。' },
      });
    case 'restore':
      return finding.error('RESTORE-UNFINISHED', {
        en: 'A restore from a metadata backup stopped partway. Deck will not start any nodes, because some hosts may have the restored files while others have the newer ones.',
        zh: '元数据备份的恢复中途停止，各主机上的文件可能新旧不一，因此 Deck 不会启动任何节点。',
        remedy: {
          en: 'First resume the restore, or restore the same parts again.',
          zh: '请先继续该恢复任务，或重新恢复相同的内容。',
        },
      });
    case 'rebuild': {
      const host = exits.repeat?.input.host;
      return finding.error('REBUILD-UNFINISHED', {
        en: `The rebuild of ${host} is unfinished, so its nodes must not start yet. You can still select and start the nodes of other hosts.`,
        zh: `${host} 的重建尚未完成，暂不能启动其节点。其他主机上的节点仍可选中后启动。`,
        remedy: {
          en: 'Resume that run, or rebuild the host again.',
          zh: '请继续执行该任务，或重新发起重建。',
        },
      });
    }
    case 'recovery':
      return finding.error('RECOVERY-UNFINISHED', {
        en: 'The recovery from a lost host has not finished, so the metadata may not match the data.',
        zh: '主机丢失后的恢复尚未完成，元数据可能与数据不一致。',
        remedy: {
          en: 'First resume the recovery, or start it again.',
          zh: '请先继续该恢复任务，或重新发起。',
        },
      });
    default:
      return destroyed;
  }
}
