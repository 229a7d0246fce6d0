// The only way in which Deck deletes a directory that holds or held node data (docs/adr/068-deleting-data.md).
import 'server-only';
import { runLong } from '@/lib/cluster/installations/on-host';
import { longRunning, runCheck } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { refusalOf } from '@/lib/core/errors/errors';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext } from '@/lib/runs/action';
import { findUses, listUses, type Question } from './find-uses';

export interface Deletion extends Omit<Question, 'isReversible'> {
  /** The operation's own finding for files that are in use. */
  inUse?(seen: string): Finding;
  /** Deletes as root if the credential allows it. */
  asRoot?: boolean;
}

const stillUsed = (host: string, seen: string): Finding =>
  finding.error('DELETE-IN-USE', {
    en: `Deck cannot delete the old files on ${host}, because they are in use or have changed.`,
    zh: `${host} 上的旧文件正被使用或已被改动，Deck 无法删除。`,
    host,
    seen,
    remedy: {
      en: 'Stop or remove the process, link or mount shown beside each path, then try again. If a node needs the files, or they have changed, move them elsewhere first.',
      zh: '请解除各路径旁所示的占用后重试。如果节点仍需要这些文件，或文件已被改动，请先将其移到别处。',
    },
  });

export const unproven = (host: string, dirs: string[], { because, seen }: CannotTell): Finding =>
  finding.error('DELETE-UNCHECKED', {
    en: `Deck could not tell whether a node uses the old files on ${host}, so it will not delete them. ${because.en}`,
    zh: `Deck 无法确定是否有节点在使用 ${host} 上的旧文件，因此不会删除。${because.zh}`,
    host,
    ...(seen && { seen }),
    remedy: {
      en: `Correct the cause and try again. If permission was denied, give Deck’s user access or sudo. Until then, these stay: ${dirs.join(', ')}`,
      zh: `请排除原因后重试。如果是权限不足，请为 Deck 使用的用户授予访问权限或 sudo 权限。在此之前，以下目录将保留：${dirs.join('、')}`,
    },
  });

export const searchContinues = (host: string): Finding =>
  finding.info('DELETE-CHECK-LATER', {
    en: `The search for links, backups and changed files on ${host} takes too long for a review. The run completes it before it moves or deletes files there.`,
    zh: `在 ${host} 上查找链接、备份和被改动的文件耗时较长，预览阶段未能完成。任务会先完成这项检查，再移动或删除该主机上的文件。`,
    host,
    remedy: { en: 'You need not do anything.', zh: '无需处理。' },
  });

/** Returns nothing only if Deck has proved that no node, running or stopped, uses the directories or anything below them. */
export async function proveUnused(ctx: HostContext, deletion: Deletion): Promise<Finding[]> {
  const { address } = ctx.conn;
  const { uses, doubts, isCutShort } = await findUses(ctx, deletion);
  if (uses.length > 0) return [deletion.inUse?.(listUses(uses)) ?? stillUsed(address, listUses(uses))];
  return [
    ...doubts.map((doubt) => unproven(address, deletion.dirs, doubt)),
    ...(isCutShort ? [searchContinues(address)] : []),
  ];
}

export const deleteCommand = (dirs: string[]): string => shell`rm -rf --one-file-system -- ${dirs}`;

/** Throws the findings of `proveUnused`. Calls `onProved` just before it deletes. */
export async function deleteUnused(
  ctx: HostContext,
  deletion: Deletion,
  onProved?: () => Promise<unknown>,
): Promise<void> {
  const { dirs, asRoot } = deletion;
  const against = await proveUnused(ctx, deletion);
  if (against.length > 0) throw refusalOf(against);
  await onProved?.();
  // Nothing can be deleted from a directory that is read-only, even by its owner.
  const open = shell`find ${dirs} -xdev -type d ! -perm -200 -exec chmod u+w {} + 2>/dev/null`;
  const remove = `{ ${deleteCommand(dirs)} 2>/dev/null || { ${open}; ${deleteCommand(dirs)}; }; }`;
  const command = [remove, ...dirs.map((dir) => shell`[ ! -e ${dir} ]`)].join(' && ');
  const label = 'delete the old files';
  await (asRoot ? runCheck(ctx, command, label, longRunning(ctx)) : runLong(ctx, command, label));
}
