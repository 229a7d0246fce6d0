// Keeps other Linux users from config files that hold a secret, and from Deck's copies of them.
import { readConfigText } from '@/lib/cluster/installations/config-text';
import { logOf } from '@/lib/cluster/installations/paths';
import { briefly, preferringRoot } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { secretsIn } from '@/lib/core/config/secret-values';
import { AppError } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import { IS_OPEN, usersCommand } from './commands';

type Remote = Pick<HostContext, 'conn' | 'signal' | 'log'>;

export const hasSecret = (text: string | undefined): boolean => secretsIn(text ?? '').length > 0;

/** Returns the command that creates a folder for Deck's copies of config files. */
export const copyFolderCommand = (dir: string): string =>
  shell`mkdir -p ${dir} && { [ ! -O ${dir} ] || chmod 700 ${dir}; }`;

/**
 * The node and Deck's login must both keep their access. If they are two users and neither is root, the node owns the
 * file and the login reads it through its group. Without root, the login owns it and the node's group reads it.
 */
function closeCommand(nodes: NodeArgs[], path: string, login: { uid: number; gid: number }): string {
  return [
    usersCommand(nodes),
    shell`f=$(readlink -f ${path}); login=${login.uid}; owner=$(stat -c %u "$f") || exit 1`,
    `node=\${users:-$login}; [ "$node" != 0 ] || node=$owner`,
    'if [ "$login" = 0 ] || [ "$login" = "$node" ]; then',
    '  { [ "$owner" = "$node" ] || chown -h "$node" "$f"; } && chmod go-rwx "$f"',
    shell`elif [ "$me" = 0 ]; then chown -h "$node":${login.gid} "$f" && chmod g+r,o-rwx "$f"`,
    shell`else chgrp -h "$(stat -L -c %g -- ${nodes.map(logOf)} 2>/dev/null | head -n 1)" "$f" && chmod g+r,o-rwx "$f"; fi`,
    IS_OPEN,
    `[ -z "$(find "$f" -perm /007)" ] || ! is_open "\${f%/*}"`,
  ].join('\n');
}

/** Closes a config file that these nodes read, if everyone can read it. Throws CONFIG-OPEN if it stays open. */
export async function closeFile(ctx: Remote, nodes: NodeArgs[], path: string): Promise<void> {
  const options = briefly(ctx, `close ${path}`);
  const look = shell`[ -z "$(find -H ${path} -maxdepth 0 -perm /006 2>/dev/null)" ] || { id -u; id -g; }`;
  const [uid, gid] = (await ctx.conn.exec(look, options)).stdout.match(/\d+/g)?.map(Number) ?? [];
  if (uid === undefined || gid === undefined) return;
  const command = closeCommand(nodes, path, { uid, gid });
  const { exitCode, stderr } = await preferringRoot(ctx.conn).exec(command, { ...options, check: false });
  if (exitCode === 0)
    return ctx.log({ en: `${path}: closed to other users`, zh: `${path}：已禁止其他用户访问` });
  throw new AppError('CONFIG-OPEN', {
    en: `Every user on ${ctx.conn.address} can read ${path}, and Deck cannot close it to protect its secret.`,
    zh: `${ctx.conn.address} 上的所有用户都能读取 ${path}，Deck 无法收紧其权限以保护其中的密钥。`,
    seen: stderr.trim(),
    remedy: {
      en: 'Give the host a credential with sudo, or one that works as the file’s owner. Then resume the run.',
      zh: '请为该主机配置具有 sudo 权限的凭据，或以该文件属主身份操作的凭据，然后继续执行任务。',
    },
  });
}

/** Like `closeFile`, if the file holds a secret now. */
export async function closeIfSecret(ctx: Remote, nodes: NodeArgs[], path: string): Promise<void> {
  if (hasSecret(await readConfigText(ctx, path, { asQuery: true }))) await closeFile(ctx, nodes, path);
}
