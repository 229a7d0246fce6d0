// An unmounted disk hides an old copy, and `rm` succeeds without deleting it. Such a copy stays on record.
import 'server-only';
import { rowsOf } from '@/lib/cluster/backup-files/list-links';
import type { MountedDisk } from '@/lib/cluster/rollout/node-change-args';
import { shell } from '@/lib/core/commands/quote';
import { refusalOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { changedDisks, disksToMount } from '@/lib/operations/scaling/move-disks';
import { db } from '@/lib/platform/db/client';
import type { HostContext } from '@/lib/runs/action';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import type { DescribeResult } from '@/lib/runs/result';
import { stage } from '@/lib/runs/steps';

export async function existingOf(ctx: HostContext, dirs: string[]): Promise<string[]> {
  const commands = dirs.map((dir) => shell`if [ -e ${dir} ]; then echo yes; else echo no; fi`);
  const answers = await rowsOf(ctx, commands, 'inspect the directories');
  return dirs.filter((_, at) => answers[at]?.[0] === 'yes');
}

export const diskAway = (host: string, dirs: string[]): Finding =>
  finding.error('DELETE-DISK-AWAY', {
    en: `Deck cannot delete ${dirs.join(', ')} on ${host}, because the disk seems to be unmounted or replaced. The files stay on that disk, and Deck keeps them on record.`,
    zh: `${host} 上的磁盘似乎未挂载或已被更换，Deck 无法删除 ${dirs.join('、')}。这些文件仍留在该磁盘上，Deck 会保留其记录。`,
    host,
    accept: 'read',
    covers: dirs,
    remedy: {
      en: 'Mount the disk, and finalize again. If the disk or the files are permanently lost, remove any line for the disk from /etc/fstab, create these directories empty as DolphinDB’s user, and finalize again.',
      zh: '请挂载该磁盘后再次确认完成。若磁盘或文件已不复存在，请删除 /etc/fstab 中该磁盘的行（如有），以 DolphinDB 的运行用户创建这些空目录，然后再次确认完成。',
    },
  });

/**
 * Returns a hazard if copies are missing and their disk is away. `disks` held them when they were made. Earlier
 * releases did not record any, so nothing then shows that copies which are all missing were deleted.
 */
export async function unseenCopies(
  ctx: HostContext,
  dirs: string[],
  disks: MountedDisk[] | undefined,
): Promise<Finding[]> {
  const existing = await existingOf(ctx, dirs);
  const missing = dirs.filter((dir) => !existing.includes(dir));
  if (missing.length === 0) return [];
  const isAway =
    (!disks && existing.length === 0) ||
    (await changedDisks(ctx, disks)).length > 0 ||
    (await disksToMount(ctx, missing)).length > 0;
  return isAway ? [diskAway(ctx.conn.address, missing)] : [];
}

/** Ends a step before it deletes anything, so that the copies stay on record. */
export function requireSeen(unseen: Finding[]): void {
  if (unseen.length > 0) throw refusalOf(unseen);
}

/** Each step has its own stage, because a run leaves out a whole stage. */
export const deletionStages = (steps: PlanStep[]): PlanStage[] =>
  steps.map((step, at) => ({
    ...stage(at === 0 ? 'delete' : `delete-${at + 1}`, step.title, [step], 1),
    leaveOutOn: ['DELETE-DISK-AWAY'],
  }));

export const describeDeletion: DescribeResult = async ({ id: runId }) =>
  (await db().runStep.count({ where: { runId, status: 'skipped' } })) > 0
    ? {
        text: {
          en: 'Some old copies are not deleted, because their disk is away.',
          zh: '部分旧数据所在的磁盘不可用，尚未删除。',
        },
      }
    : undefined;
