import { dirname } from 'node:path/posix';
import type { RestoreBackupArgs, TakeBackupArgs } from '@/lib/cluster/backup-files/args';
import { cannotCopy, cannotRead } from '@/lib/cluster/backup-files/errors';
import { measureParts, totalBytes } from '@/lib/cluster/backup-files/measure';
import { hostOf } from '@/lib/cluster/installations/remote';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Needs, PreflightContext } from '@/lib/runs/action';
import { unmetNeeds } from '@/lib/runs/needs';
import { followLinks } from './follow-links';
import { withUsableKeys } from './keys';
import { missingMetadata } from './missing-metadata';
import { limitBackup } from './package-files';

/** The tools needed to copy and compare the files of a backup. */
export const BACKUP_PROGRAMS: string[] = ['tar', 'find', 'xargs', 'sha256sum', 'awk'];

/** A restore moves newer files aside: into `.deck` for parts inside the installation, else beside the part. */
export function restoreNeeds({ dir, items: all }: Pick<RestoreBackupArgs, 'dir' | 'items'>): Needs {
  const items = all.filter(({ kind }) => kind !== 'engines');
  const aside = items.map(({ path }) => (path.startsWith(`${dir}/`) ? `${dir}/.deck` : dirname(path)));
  return { programs: BACKUP_PROGRAMS, writable: [...items.map(({ path }) => path), ...aside] };
}

/** Says that of the binaries' directory, only the package's files are backed up and restored. */
export const packageOnly = (host: string): Finding =>
  finding.info('BACKUP-PACKAGE-ONLY', {
    en: `A server keeps its files among the binaries on ${host}, so Deck backs up and restores only the package’s files as binaries. Table data, logs and your own modules and plugins stay as they are.`,
    zh: `${host} 的程序目录中存有节点的文件，因此 Deck 备份和恢复程序时只处理安装包自带的文件。表数据、日志以及您自己的模块和插件保持不变。`,
    host,
    remedy: {
      en: 'If you replace one of your own plugins after an upgrade, put the old build back before you roll back. Any other server that starts from these binaries changes its version with them.',
      zh: '若升级后更换过自己的插件，请在回退前换回旧版插件。其他使用这套程序启动的节点，版本也会随之改变。',
    },
  });

const skippedLinks = (host: string, links: string[]): Finding =>
  finding.warning('BACKUP-LINK-SKIPPED', {
    en: `The backup on ${host} will contain the listed symbolic links, but not what they point to.`,
    zh: `${host} 上的备份将包含所列的符号链接，但不包含其指向的内容。`,
    host,
    seen: links.slice(0, 20).join('\n'),
    why: {
      en: 'Deck does not follow links to missing files, system files, table data, logs or a parent directory. Beside the executable, it follows only the linked directories that belong to DolphinDB, such as plugins and modules.',
      zh: 'Deck 不会跟随指向不存在的文件、系统文件、表数据、日志或上级目录的链接。对于可执行文件所在目录中的目录链接，只跟随 plugins、modules 等属于 DolphinDB 的目录。',
    },
    remedy: {
      en: 'If a target is missing, check that its disk is mounted. Back up the other targets yourself if you need them.',
      zh: '若目标不存在，请确认其所在磁盘已挂载。其他目标如有需要，请自行备份。',
    },
  });

/** Checks that the SSH user can read everything that a backup copies, and that the copy fits on the disk. */
export async function backupPreflight(ctx: PreflightContext, args: TakeBackupArgs): Promise<Finding[]> {
  const { conn } = await hostOf(ctx);
  const remote = { conn, signal: ctx.signal };
  const limited = await limitBackup(remote, args.dir, args.items);
  const usable = await withUsableKeys(remote, limited);
  const { items, skipped, closed } = await followLinks(remote, { ...args, items: usable.items });
  const measures = await measureParts(remote, items);
  const bytes = totalBytes(measures);
  const found = await unmetNeeds(conn, [{ space: [{ dir: dirname(args.place), bytes }] }], ctx.signal);
  const host = conn.address;
  found.push(...usable.findings);
  const missing = await missingMetadata(remote, args.items);
  if (missing) found.push({ ...findingOf(missing), host });
  if (limited.some(({ owned }) => owned)) found.push(packageOnly(host));
  if (skipped.length > 0) found.push(skippedLinks(host, skipped));
  const odd = measures.find((each) => each.odd)?.odd;
  if (odd) found.push(cannotCopy(host, odd));
  const unreadable = [...closed, ...measures.flatMap((each) => each.unreadable ?? [])];
  if (unreadable.length === 0) return found;
  return [...found, { ...findingOf(cannotRead(host, unreadable)), host }];
}
