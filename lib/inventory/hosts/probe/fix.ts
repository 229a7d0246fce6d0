import { z } from 'zod';
import { describeDirectories, parseDirectories } from '@/lib/core/commands/directories';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { LOGIN_NAME } from '@/lib/core/names/user-names';
import type { Text } from '@/lib/core/text';
import { RemoteCommandError } from '@/lib/protocols/ssh/errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { needsCreating } from './check-writable';
import {
  closedParent,
  createInstallDir,
  installTool,
  openParent,
  openPorts,
  raiseNofile,
  raiseNproc,
} from './fix-commands';

export interface FixArgs {
  installDir?: string;
  backupDirs?: string[];
  ports?: number[];
  /** Where the nodes listen, if not at the SSH address. */
  address?: string;
}

const InstallDir = z
  .string()
  .regex(/^(\/[A-Za-z0-9._@+-]+)+$/)
  .refine((dir) => !dir.split('/').includes('..'));
const Ports = z.array(z.number().int().min(1).max(65_535)).min(1).max(200);
const User = z.string().regex(LOGIN_NAME);
const ROOT_TIMEOUT_MS = 60_000;
const INSTALL_TIMEOUT_MS = 300_000;

/**
 * Applies the fix named in a finding's `fix`, as root, and verifies its effect. Idempotent. Throws
 * HOST-FIX-UNKNOWN, HOST-FIX-ARGS or HOST-FIX-FAILED, or like `exec`. A raised limit applies to new connections
 * only.
 */
export async function applyFix(conn: HostConnection, fix: string, args: FixArgs = {}): Promise<void> {
  const asRoot = (command: string, timeoutMs = ROOT_TIMEOUT_MS) => runFix(conn, fix, command, timeoutMs);
  if (fix === 'install-unzip') return asRoot(installTool('unzip'), INSTALL_TIMEOUT_MS);
  if (fix === 'install-tar') return asRoot(installTool('tar'), INSTALL_TIMEOUT_MS);
  if (fix === 'install-rsync') return asRoot(installTool('rsync'), INSTALL_TIMEOUT_MS);
  if (fix === 'open-port')
    return asRoot(openPorts(checked(Ports, args.ports), args.address ?? conn.address), INSTALL_TIMEOUT_MS);
  if (fix === 'raise-nofile') return asRoot(raiseNofile(await userOf(conn)));
  if (fix === 'raise-nproc') return asRoot(raiseNproc(await userOf(conn)));
  if (fix === 'create-install-dir') return createDirectory(conn, fix, checked(InstallDir, args.installDir));
  if (fix === 'create-backup-dir') {
    const command = describeDirectories(checked(z.array(z.string()).min(1), args.backupDirs));
    const { stdout } = await conn.exec(command, { timeoutMs: ROOT_TIMEOUT_MS });
    const failures: unknown[] = [];
    for (const { path } of parseDirectories(stdout).filter(needsCreating))
      await createDirectory(conn, fix, path).catch((error: unknown) => failures.push(error));
    if (failures.length > 0) throw failures[0];
    return;
  }
  throw new AppError('HOST-FIX-UNKNOWN', {
    en: `There is no fix named “${fix}”.`,
    zh: `没有名为“${fix}”的修复操作。`,
  });
}

async function createDirectory(conn: HostConnection, fix: string, dir: string): Promise<void> {
  const user = await userOf(conn);
  await runFix(conn, fix, createInstallDir(dir, user), ROOT_TIMEOUT_MS);
  // An existing parent directory may still deny the user access.
  const closed = (await conn.exec(closedParent(dir), { timeoutMs: 10_000 })).stdout.trim();
  if (!closed) return;
  throw new AppError('HOST-FIX-FAILED', {
    en: `Deck created ${dir}, but user ${user} cannot write to it because of the permissions on ${closed}.`,
    zh: `已创建 ${dir}，但用户 ${user} 无权进入 ${closed}，因此无法写入。`,
    remedy: openParent(closed),
  });
}

async function userOf(conn: HostConnection): Promise<string> {
  return checked(User, (await conn.exec('id -un', { timeoutMs: 10_000 })).stdout.trim());
}

function checked<T>(schema: z.ZodType<T>, value: unknown): T {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  throw new AppError('HOST-FIX-ARGS', {
    en: 'Deck cannot apply this automatic fix, because a port, directory or user name that the fix needs is not valid.',
    zh: 'Deck 无法执行此自动修复：所需的端口、目录或用户名无效。',
    seen: quote(String(value)),
  });
}

const REASONS: Record<number, Text> = {
  81: {
    en: 'No supported package manager (apt, dnf, yum, zypper) was found.',
    zh: '未找到可用的包管理器（apt、dnf、yum、zypper）。',
  },
  82: {
    en: 'The requested open files limit is higher than this host allows, even for root. Nothing was changed.',
    zh: '要设置的最大打开文件数超过了该主机的上限，即使 root 也无法设置。未作任何更改。',
  },
  83: {
    en: 'The directory is not empty. Deck changes the owner of empty directories only.',
    zh: '目录不为空；Deck 只会更改空目录的属主。',
  },
  84: {
    en: 'Deck can open ports only in firewalld or ufw, and neither is active. If the host has another firewall, change its rules yourself.',
    zh: 'Deck 只能通过 firewalld 或 ufw 放行端口，但两者均未启用。若主机使用其他防火墙，请自行修改其规则。',
  },
  85: {
    en: 'This host does not allow a higher process limit, even for root. Nothing was changed.',
    zh: '该主机不允许提高最大进程数，即使 root 也无法设置。未作任何更改。',
  },
};

/** Runs a fix's command as root. Throws HOST-FIX-FAILED, or like `exec`. */
export async function runFix(
  conn: HostConnection,
  fix: string,
  command: string,
  timeoutMs: number,
): Promise<void> {
  try {
    await conn.exec(command, { timeoutMs, root: true, label: fix });
  } catch (error) {
    if (!(error instanceof RemoteCommandError) || error.code !== 'SSH-COMMAND') throw error;
    const reason = REASONS[error.exitCode ?? -1];
    throw new AppError('HOST-FIX-FAILED', {
      ...(reason ?? {
        en: `The fix “${fix}” failed on ${conn.address}.`,
        zh: `修复操作“${fix}”在 ${conn.address} 上未生效。`,
      }),
      seen: error.stderrTail || undefined,
      cause: error,
      remedy: { en: 'Ask the host’s administrator to make this change.', zh: '请由主机管理员处理。' },
    });
  }
}
