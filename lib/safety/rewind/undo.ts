import { recordBackupType, restoreBackupType } from '@/lib/cluster/backup-files/args';
import type { Remedy, Text } from '@/lib/core/text';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import { rewinds, stepsIn, windowBefore } from './stop-window';

/** The way out of a run that failed after it began to put older files back. */
export interface Undo {
  /** It applies once one of these steps has begun. */
  after: string[];
  advice: Text;
  /** The restore that undoes the run, if the run backed up what it replaced. */
  restore?: { id: string; what: ('metadata' | 'configuration')[] };
}

export function undoOf(plan: Plan): Undo | undefined {
  const window = windowBefore(plan, rewinds);
  if (!window) return undefined;
  const after = stepsIn(plan.stages)
    .filter(rewinds)
    .map(({ key }) => key);
  const restored = stepsOf(plan, restoreBackupType, { skipInvalid: true }).map(({ args }) => args);
  const id = stepsOf(window, recordBackupType, { skipInvalid: true })[0]?.args.id;
  if (!id) return { after, advice: withoutBackup(restored[0]?.stamp) };
  const parts = restored.flatMap(({ items }) =>
    items.map(({ kind }) => (kind === 'configuration' ? kind : 'metadata')),
  );
  const advice: Remedy = {
    en: `To undo this restore, click “Undo the restore…” on the run’s page, or restore the same parts from the backup marked “before a restore” (${id}).`,
    zh: `如需撤销本次恢复，请在任务页面点击“撤销恢复…”，或从类型为“恢复前”的备份（${id}）恢复相同的内容。`,
    targets: ['operation restore'],
  };
  return { after, advice, restore: { id, what: [...new Set(parts)] } };
}

function withoutBackup(stamp: string | undefined): Remedy {
  if (!stamp)
    return {
      en: 'The Raft group’s metadata is still on the hosts. To go back to high availability, resume this run, then enable it again on the Maintenance → Scaling page.',
      zh: 'Raft 组的元数据仍保留在主机上。如需回到高可用，请先继续完成本任务，再在“运维 → 扩缩容”页重新启用。',
      targets: ['page scaling'],
    };
  return {
    en: `Deck cannot undo this replacement, so resume the run. The replaced files stay in directories whose names include ${stamp}, which the run’s log lists.`,
    zh: `Deck 无法撤销本次替换，请继续执行任务。被替换的文件保留在名称含 ${stamp} 的目录中，详见任务日志。`,
  };
}
