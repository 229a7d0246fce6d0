import { dirname } from 'node:path/posix';
import type { Finding } from '@/lib/finding';
import { CHECK_MS, hostOf, linesOf } from '@/lib/installations/remote';
import { finding } from '@/lib/make-finding';
import type { Needs, PreflightContext } from '@/lib/runs/action';
import { unmetNeeds } from '@/lib/runs/needs';
import type { RestoreBackupArgs, TakeBackupArgs } from './args';
import { bytesOfPart, unreadableOfPart } from './commands';

/** The tools needed to copy and compare the files of a backup. */
export const BACKUP_PROGRAMS: string[] = ['tar', 'find', 'xargs', 'sha256sum', 'awk'];

/** A restore moves newer files aside: into `.deck` for parts inside the installation, else beside the part. */
export function restoreNeeds({ dir, items }: Pick<RestoreBackupArgs, 'dir' | 'items'>): Needs {
  const aside = items.map(({ path }) => (path.startsWith(`${dir}/`) ? `${dir}/.deck` : dirname(path)));
  return { programs: BACKUP_PROGRAMS, writable: [...items.map(({ path }) => path), ...aside] };
}

/** Checks that the SSH user can read everything that a backup copies, and that the copy fits on the disk. */
export async function backupPreflight(
  ctx: PreflightContext,
  { items, place }: TakeBackupArgs,
): Promise<Finding[]> {
  const { conn } = await hostOf(ctx);
  const print = async (commands: string[]): Promise<string[]> => {
    const options = {
      timeoutMs: 3 * CHECK_MS,
      signal: ctx.signal,
      check: false,
      label: 'measure the backup size',
    };
    return linesOf((await conn.exec(commands.join('\n'), options)).stdout);
  };
  const bytes = (await print(items.map(bytesOfPart))).reduce((sum, line) => sum + Number(line), 0);
  const found = await unmetNeeds(conn, [{ space: [{ dir: dirname(place), bytes }] }], ctx.signal);
  const unreadable = await print(items.map(unreadableOfPart));
  if (unreadable.length === 0) return found;
  const host = conn.address;
  return [
    ...found,
    finding.error('PREFLIGHT-READ', {
      en: `The SSH user on ${host} cannot read all the files to back up.`,
      zh: `${host} 上的 SSH 用户无权读取部分待备份的文件。`,
      host,
      seen: unreadable.slice(0, 10).join('\n'),
      remedy: {
        en: 'Give the SSH user permission to read the files, or change the host’s credential so that Deck logs in as the files’ owner.',
        zh: '请为该用户授予读权限，或为该主机改用文件属主的凭据。',
      },
    }),
  ];
}
