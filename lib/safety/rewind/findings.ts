import { enginesStay } from '@/lib/cluster/backup-files/kinds';
import { nodesOfSteps } from '@/lib/cluster/rollout/plan-position';
import type { Finding, Question } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import type { Difference } from './difference';
import type { RewindPoint } from './rewind-point';
import { starts, stepsIn } from './stop-window';

const MAX_LINES = 50;

function named(differences: Difference[]): Pick<Question, 'seen' | 'covers'> {
  const lines = differences.slice(0, MAX_LINES).map(({ subject, detail }) => `${subject}: ${detail}`);
  const more = differences.length - MAX_LINES;
  return {
    seen: [...lines, ...(more > 0 ? [`… +${more}`] : [])].join('\n'),
    covers: differences.map(({ subject }) => subject),
  };
}

/** The same databases lose other rows if they go back to another backup, or to the same one again. */
export const lossSince = (
  { backupId, restoresDone }: RewindPoint,
  differences: Difference[],
): Pick<Question, 'covers' | 'deletes'> => ({
  covers: [`since ${backupId}, after ${restoresDone} restores`, ...differences.map(({ subject }) => subject)],
  deletes: 'rows',
});

const isRollback = ({ plan }: RewindPoint): boolean => plan.kind === 'upgrade-rollback';

/** Only a verified upgrade can be finalized, and one whose rollback has begun can only be closed. */
function keepingWay({ upgradeState }: RewindPoint): Text {
  if (upgradeState === 'verify-needed') return { en: 'finalize', zh: '确认完成' };
  return upgradeState === 'running' ? { en: 'continue', zh: '继续' } : { en: 'close', zh: '强制结束' };
}

/** Deck takes table backups only once an upgrade is verified, and until its rollback begins. */
const savingWay = ({ upgradeState }: RewindPoint): Text =>
  upgradeState === 'verify-needed'
    ? { en: 'back up the listed tables', zh: '备份所列的库表' }
    : {
        en: 'export the listed tables with a DolphinDB client while the nodes run (Deck cannot back them up now)',
        zh: '在节点运行时用 DolphinDB 客户端导出所列的库表（Deck 此时无法备份）',
      };

/** The loss of newer data. Only the code and the wording depend on the operation. */
export function dataWritten(target: RewindPoint, differences: Difference[]): Finding {
  const details = {
    ...named(differences),
    ...lossSince(target, differences),
    accept: 'word',
    why: enginesStay,
  } as const;
  if (isRollback(target))
    return finding.error('ROLLBACK-NEW-DATA', {
      en: 'Data or schemas have changed since the upgrade started. A rollback loses the new rows, columns, tables and databases. Updates and deletes may not be undone, and can leave older rows of their partitions unreadable.',
      zh: '自升级开始以来，数据或表结构有变更。回退会丢失新增的行、列、表和数据库。更新和删除不一定能撤销，还可能导致所在分区中较早的数据无法读取。',
      ...details,
      remedy: {
        en: `Stop your writers and ${savingWay(target).en} first. To keep the data and the new version, ${keepingWay(target).en} the upgrade instead.`,
        zh: `请先停止写入并${savingWay(target).zh}。如需保留数据和新版本，请改为${keepingWay(target).zh}升级。`,
      },
    });
  if (!target.restores)
    return finding.error('SETUP-HA-WRITTEN', {
      en: 'The cluster has data or schemas that the single controller’s old metadata lacks. They were written since high availability was enabled, or the switch brought them back from an earlier rehearsal. They will be lost, and their tables may become unreadable.',
      zh: '集群中有原控制节点的旧元数据未记录的数据或表结构：它们或是在启用高可用后写入的，或是切换时从此前的演练中找回的。这些数据将丢失，相关的表也可能无法读取。',
      ...details,
    });
  if (target.plan.kind === 'setup')
    return finding.error('SETUP-MOVE-STARTED', {
      en: 'Data or schemas have changed since the move began. If you revert the move, you lose those changes. Updates and deletes may not be undone, and can leave older rows of their partitions unreadable.',
      zh: '迁移开始后，数据或表结构有变更。撤回迁移将丢失这些变更。更新和删除不一定能撤销，还可能导致所在分区中较早的数据无法读取。',
      ...details,
      remedy: {
        en: 'To keep the data, resume the interrupted move, and move the nodes back afterwards. If you cannot resume it, export the new data before you accept the loss.',
        zh: '如需保留数据，请继续执行中断的迁移，完成后再将节点迁回。若无法继续，请先导出新数据，再确认接受丢失。',
      },
    });
  return finding.error('RESTORE-NEW-DATA', {
    en: 'Data or schemas have changed since this backup. The restore loses the new rows, columns, tables and databases. Updates and deletes may not be undone, and can leave older rows of their partitions unreadable.',
    zh: '该备份之后，数据或表结构有变更。恢复会丢失新增的行、列、表和数据库。更新和删除不一定能撤销，还可能导致所在分区中较早的数据无法读取。',
    ...details,
    remedy: {
      en: 'Choose a newer backup. Or stop your writers and back up the listed tables first.',
      zh: '请选择更新的备份；或先停止写入并备份所列的库表。',
    },
  });
}

export const chunksGone = (differences: Difference[]): Finding =>
  finding.error('RESTORE-CHUNKS-GONE', {
    en: 'The older metadata lists chunks that have since been moved or dropped. With it, data nodes may not start, or tables may be unreadable.',
    zh: '旧元数据中的部分 chunk 此后已被迁移或删除。使用旧元数据后，数据节点可能无法启动，或表无法读取。',
    ...named(differences),
    accept: 'word',
    remedy: {
      en: 'Keep the current metadata, or use a backup from after these changes. Only a table backup brings dropped data back. Continue only if the chunks’ files are in their old places.',
      zh: '请保留当前元数据，或使用这些变更之后的备份。已删除的数据只能从库表备份找回。仅当这些 chunk 的文件位于原处时才可继续。',
    },
  });

export const dataUnchecked = (
  target: RewindPoint,
  differences: Difference[],
  reasons: Difference[],
): Finding =>
  finding.error('RESTORE-UNCHECKED', {
    en: 'Deck cannot tell whether data has been written, moved or dropped since the backup. Such data would be lost or unreadable.',
    zh: 'Deck 无法判断备份之后是否写入、迁移或删除过数据。如有，这些数据将丢失或无法读取。',
    ...lossSince(target, differences),
    seen: named([...differences, ...reasons]).seen,
    accept: 'word',
    remedy: {
      en: 'If a host is down, bring it back and review again.',
      zh: '如有主机宕机，请恢复后重新检查。',
    },
  });

export const structureUnchecked = (reasons: Difference[]): Finding =>
  finding.warning('RESTORE-SCHEMAS-UNCHECKED', {
    en: 'Deck could not compare all schemas and volumes with the backup. Columns, tables and databases that were added since would be lost. Chunks that changed volume may become unreadable.',
    zh: 'Deck 未能将全部表结构和数据卷与备份比对。此后新增的列、表和数据库将会丢失，换过数据卷的 chunk 可能无法读取。',
    seen: named(reasons).seen,
    remedy: {
      en: 'If you have changed schemas or balanced volumes since the backup, back up those tables before you continue.',
      zh: '若备份之后修改过表结构或均衡过数据卷，请先备份相关的表再继续。',
    },
  });

export const accountsUndone = (differences: Difference[]): Finding =>
  finding.warning('RESTORE-ACCOUNTS', {
    en: 'These account changes will be undone: new accounts disappear, deleted ones return, and permissions, limits and passwords go back. Only what was withdrawn through Deck stays withdrawn.',
    zh: '以下账户变更将被撤销：新建的账户会消失，已删除的账户会恢复，权限、资源限制和密码也会回到原状。只有通过 Deck 收回的访问权限不会恢复。',
    ...named(differences),
    accept: 'read',
    remedy: {
      en: 'Afterwards, repeat the changes on the Data → Accounts page.',
      zh: '完成后，请在“数据 → 账户”页重做这些变更。',
      targets: ['page accounts'],
    },
  });

export const grantsUndone = (differences: Difference[]): Finding =>
  finding.warning('RESTORE-TOKENS-CATALOGS', {
    en: 'These access tokens and catalog names go back to their earlier state. Newer ones stop working, and a token that was revoked since works until Deck revokes it again at the end of the run.',
    zh: '以下访问令牌和 catalog 名称将回到此前的状态：此后创建的将失效，此后撤销的令牌会暂时生效，直到 Deck 在任务结束时再次撤销。',
    ...named(differences),
    accept: 'read',
    remedy: {
      en: 'Afterwards, attach the lost names with createSchema. On DolphinDB 3.00.6.3 or later, replace the lost tokens. Older versions have no tokens, so their users need passwords.',
      zh: '完成后请用 createSchema 重新挂载丢失的名称。在 DolphinDB 3.00.6.3 及以上版本中，请补建失效的令牌；更早的版本不支持令牌，相关用户须改用密码。',
    },
  });

export const accountsUnchecked = (reasons: Difference[]): Finding =>
  finding.warning('RESTORE-ACCOUNTS-UNCHECKED', {
    en: 'Deck could not compare the accounts, or the settings that the controllers store. Any changes to them since the backup will be undone.',
    zh: 'Deck 未能比对账户以及控制节点保存的配置。备份之后对它们的修改都将被撤销。',
    seen: named(reasons).seen,
    remedy: {
      en: 'Afterwards, check the Data → Accounts and Config → Drift pages.',
      zh: '完成后，请检查“数据 → 账户”和“配置 → 配置漂移”页。',
      targets: ['page drift', 'page accounts'],
    },
  });

export const editsUndone = (differences: Difference[]): Finding =>
  finding.warning('RESTORE-EDITS', {
    en: 'These configuration edits will be undone.',
    zh: '以下配置修改将被撤销。',
    ...named(differences),
    accept: 'read',
    remedy: {
      en: 'Note the edits that you still need, and repeat them afterwards.',
      zh: '请记下仍需保留的修改，完成后重做。',
    },
  });

export const editsKept = (differences: Difference[]): Finding =>
  finding.warning('RESTORE-EDITS-KEPT', {
    en: 'Changes in Nodes Config will not be undone. The Raft group keeps its present settings, and the nodes load them when they start.',
    zh: '“节点配置”中的修改不会被撤销。Raft 组保留当前的配置，节点启动时会加载这些配置。',
    seen: [...new Set(differences.map(({ subject }) => subject.slice(subject.lastIndexOf('/') + 1)))].join(
      '\n',
    ),
    remedy: {
      en: 'To undo them too, first change them back in Nodes Config.',
      zh: '如需一并撤销，请先在“节点配置”中将其改回。',
    },
  });

/** The run's stops and confirmations no longer hold. A new run repeats both. */
export function nodesRan(target: RewindPoint, names: string[]): Finding {
  const seen = [...new Set(names)].join(', ');
  if (isRollback(target))
    return finding.error('ROLLBACK-ANEW', {
      en: 'Nodes have run since this rollback stopped them, and may have accepted writes. Deck must check again whether rolling back would lose data.',
      zh: '回退停止节点后，节点又运行过，可能写入了数据。Deck 须重新检查回退是否会丢失数据。',
      seen,
      remedy: {
        en: 'Click “Roll back…” on the Maintenance → Upgrade page to start the rollback again. Its review lists what would be lost.',
        zh: '请在“运维 → 升级”页点击“回退…”重新发起回退，检查结果会列出将丢失的内容。',
        targets: ['operation upgrade-rollback'],
      },
    });
  return finding.error('RESTORE-ANEW', {
    en: 'Nodes have run since this run stopped them, and may have accepted writes. Deck must check again what would be lost.',
    zh: '本任务停止节点后，节点又运行过，可能写入了数据。Deck 须重新检查将丢失的内容。',
    seen,
    remedy: {
      en: 'Do not resume this run. Start the restore again under Backups → Metadata, or revert the change on the Maintenance → Scaling page.',
      zh: '请勿继续本任务。请在“备份 → 元数据”中重新发起恢复，或在“运维 → 扩缩容”页撤回变更。',
      targets: ['page metadata-backups', 'page scaling'],
    },
  });
}

/** Blocks a backup whose files would start other controllers than the plan expects. */
export function otherControllers({ copies, window }: RewindPoint): Finding[] {
  const started = nodesOfSteps(stepsIn(window.later).filter(starts)).filter(holdsMetadata);
  if (started.some(holdsData)) return [];
  const lines = copies.flatMap(({ hostId, dir, manifest }) => {
    const was = manifest?.items.find(({ kind, alias }) => kind === 'dfsMeta' && alias)?.alias;
    const is = started.find((node) => node.hostId === hostId && node.dir === dir)?.alias;
    return !manifest || was === is
      ? []
      : `${manifest.host}: ${is ?? 'none'} now, ${was ?? 'none'} in the backup`;
  });
  if (lines.length === 0) return [];
  return [
    finding.error('RESTORE-CONTROLLERS', {
      en: 'This backup was taken with different controllers. The cluster would not start with its files.',
      zh: '创建该备份时的控制节点与现在不同，使用其中的文件将无法启动集群。',
      seen: lines.join('\n'),
      remedy: {
        en: 'Choose a backup from after the controllers changed. To undo high availability, use “Return to the single controller…” on the Maintenance → Scaling page.',
        zh: '请选择控制节点变更之后的备份。如需撤销高可用，请在“运维 → 扩缩容”页使用“回退到单控制节点…”。',
        targets: ['operation setup undoes'],
      },
    }),
  ];
}
