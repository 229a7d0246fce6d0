import { nearestExisting } from '@/lib/core/commands/directories';
import { parseDisk, statDisk } from '@/lib/core/commands/disk-space';
import { quote } from '@/lib/core/commands/quote';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { Needs } from './action';

const CHECK_MS = 20_000;

const unique = (values: string[]): string[] => [...new Set(values)];

/** The options of the topmost mount that holds `d`. */
const MOUNT_OPTIONS = '"$(findmnt -n -o OPTIONS -T "$d" 2>/dev/null | tail -n 1)"';

/** Returns one command that prints a tab-separated line for each unmet need, and the free space. */
function needsCommand(all: readonly Needs[]): string {
  return [
    `printf 'user\\t%s\\n' "$(id -un)"`,
    ...unique(all.flatMap(({ programs = [] }) => programs)).map(
      (name) => `command -v ${quote(name)} >/dev/null || printf 'program\\t%s\\n' ${quote(name)}`,
    ),
    ...unique(all.flatMap(({ writable = [] }) => writable)).map(
      (dir) =>
        `${nearestExisting(quote(dir))}; [ -w "$d" ] && [ -x "$d" ] || printf 'closed\\t%s\\t%s\\t%s\\n' "$d" ${quote(dir)} ${MOUNT_OPTIONS}`,
    ),
    ...all
      .flatMap(({ space = [] }) => space)
      .map(
        ({ dir, bytes }) =>
          `${nearestExisting(quote(dir))}; printf 'space\\t%s\\t${Math.ceil(bytes)}\\t%s\\n' "$d" "$({ ${statDisk('"$d"')}; } 2>&1)"`,
      ),
  ].join('\n');
}

const missingPrograms = (host: string, names: string[]): Finding =>
  finding.error('PREFLIGHT-PROGRAM', {
    en: `This operation needs software that is not installed on ${host}: ${names.join(', ')}.`,
    zh: `此操作需要 ${host} 上的 ${names.join('、')}，但该主机未安装。`,
    host,
    remedy: {
      en: 'Install the missing software with the host’s package manager, then try again.',
      zh: '请使用主机的包管理器安装缺少的程序后重试。',
    },
  });

const notWritable = (host: string, user: string, dirs: string[], wanted: string[]): Finding =>
  finding.error('PREFLIGHT-WRITE', {
    en: `The user ${user} cannot write to ${dirs.join(', ')} on ${host}.`,
    zh: `用户 ${user} 对 ${host} 上的 ${dirs.join('、')} 没有写权限。`,
    host,
    remedy: {
      en: `Deck needs to write in ${wanted.join(', ')}. If a directory that you chose does not exist yet, create it as root and make ${user} its owner. Otherwise give ${user} write permission, or have Deck work on the host as the directory’s owner.`,
      zh: `Deck 需要写入 ${wanted.join('、')}。如果所选目录尚不存在，请以 root 创建并将属主设为 ${user}。否则请授予 ${user} 写权限，或让 Deck 以目录属主的身份操作该主机。`,
    },
  });

const readOnly = (host: string, dirs: string[]): Finding =>
  finding.error('PREFLIGHT-WRITE', {
    en: `The file system of ${dirs.join(', ')} on ${host} is read-only.`,
    zh: `${host} 上 ${dirs.join('、')} 所在的文件系统为只读。`,
    host,
    remedy: {
      en: 'Check dmesg first, because a disk error can make a file system read-only. If there is none, remount it with mount -o remount,rw and its mount point.',
      zh: '请先查看 dmesg，磁盘错误可能导致文件系统变为只读。确认没有错误后，对其挂载点执行 mount -o remount,rw。',
    },
  });

function writeFindings(host: string, user: string, rows: string[][]): Finding[] {
  const column = (some: string[][], at: number): string[] => unique(some.map((row) => row[at] ?? ''));
  const mounted = rows.filter(([, , options = '']) => options.split(',').includes('ro'));
  const denied = rows.filter((row) => !mounted.includes(row));
  return [
    ...(mounted.length > 0 ? [readOnly(host, column(mounted, 0))] : []),
    ...(denied.length > 0 ? [notWritable(host, user, column(denied, 0), column(denied, 1))] : []),
  ];
}

const noRoot = (host: string, { seen, remedy }: AppError['detail']): Finding =>
  finding.error('PREFLIGHT-ROOT', {
    en: `This operation needs root on ${host}, but the SSH user that Deck signs in as cannot use sudo.`,
    zh: `此操作需要 ${host} 上的 root 权限，但该主机的凭据无法使用 sudo。`,
    host,
    remedy: {
      en: 'On the Hosts page, give the host an SSH credential whose user can use sudo, then try again.',
      zh: '请在“主机”页为该主机配置具有 sudo 权限的凭据后重试。',
      targets: ['page hosts'],
    },
    ...(seen && remedy && { seen, remedy }),
  });

const spaceUnknown = (host: string, dir: string, seen: string): Finding =>
  finding.error('PREFLIGHT-SPACE', {
    en: `Deck could not tell how much space is free in ${dir} on ${host}.`,
    zh: `Deck 无法确定 ${host} 上 ${dir} 的可用空间。`,
    host,
    seen,
    remedy: {
      en: 'Check on the host that df works for this directory, then try again.',
      zh: '请在该主机上确认 df 能正常查询此目录，然后重试。',
    },
  });

/** Directories on one file system share its free space. */
function spaceFindings(host: string, rows: string[][]): Finding[] {
  const disks = new Map<string, { dir: string; needed: number; free: number }>();
  for (const [dir = '', bytes, stats = ''] of rows) {
    const found = parseDisk(stats);
    if (!found) return [spaceUnknown(host, dir, stats)];
    const disk = disks.get(found.device) ?? { dir, needed: 0, free: found.freeBytes };
    disks.set(found.device, { ...disk, needed: disk.needed + Number(bytes) });
  }
  return [...disks.values()]
    .filter(({ needed, free }) => needed > free)
    .map(({ dir, needed, free }) =>
      finding.error('PREFLIGHT-SPACE', {
        en: `This operation needs ${formatBytes(needed)} in ${dir} on ${host}, but only ${formatBytes(free)} is free.`,
        zh: `此操作需要 ${host} 上 ${dir} 有 ${formatBytes(needed)} 可用空间，当前仅有 ${formatBytes(free)}。`,
        host,
        remedy: { en: 'Free up disk space in that directory, then try again.', zh: '请释放磁盘空间后重试。' },
      }),
    );
}

async function rootFindings(conn: HostConnection, signal: AbortSignal): Promise<Finding[]> {
  try {
    await conn.exec('true', { timeoutMs: CHECK_MS, signal, root: true, label: 'check sudo' });
    return [];
  } catch (error) {
    if (isAppError(error) && error.code === 'SSH-NO-SUDO') return [noRoot(conn.address, error.detail)];
    throw error;
  }
}

/** Returns an error for each kind of need that the host does not meet. Throws SSH errors. */
export async function unmetNeeds(
  conn: HostConnection,
  all: readonly Needs[],
  signal: AbortSignal,
): Promise<Finding[]> {
  const options = { timeoutMs: CHECK_MS, signal, readOnly: true, label: 'preflight check' };
  const lines = (await conn.exec(needsCommand(all), options)).stdout.split('\n');
  const rows = (kind: string): string[][] =>
    lines.filter((line) => line.startsWith(`${kind}\t`)).map((line) => line.split('\t').slice(1));
  const values = (kind: string): string[] => unique(rows(kind).map(([value = '']) => value));
  const programs = values('program');
  const [user = ''] = values('user');
  return [
    ...(all.some(({ root }) => root) ? await rootFindings(conn, signal) : []),
    ...(programs.length > 0 ? [missingPrograms(conn.address, programs)] : []),
    ...writeFindings(conn.address, user, rows('closed')),
    ...spaceFindings(conn.address, rows('space')),
  ];
}
