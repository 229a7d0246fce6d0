import { isAppError } from '@/lib/core/errors/errors';
import { CredentialInput, mayBecome, SshLogin, UnixUser } from '@/lib/inventory/hosts/credential-schemas';
import { parseHostList } from '@/lib/inventory/hosts/host-list';
import type { Flags } from '../usage';
import { UsageError } from '../usage-error';
import type { WantedHost, WantedLogin } from './ensure-hosts';
import { EXIT, failure } from './failure';
import { readSecret } from './secret-source';

export const LOGIN_FLAGS = '--ssh-user, --ssh-key / --ssh-password-file / DECK_SSH_PASSWORD';

export function hostsIn(lines: string, { via }: Flags): WantedHost[] {
  if (lines.includes('@'))
    throw new UsageError({
      en: 'give a host as ADDRESS or ADDRESS:PORT, and its user with --ssh-user',
      zh: '主机请写成 ADDRESS 或 ADDRESS:PORT，用户请通过 --ssh-user 指定',
    });
  try {
    // Without a port, a host that Deck has is found whatever its port is.
    return parseHostList(lines, 0).map(({ address, port }) => ({ address, port: port || undefined, via }));
  } catch (error) {
    throw isAppError(error) ? failure(error, EXIT.usage) : error;
  }
}

async function sshSecrets({
  'ssh-key': key,
  'ssh-password-file': file,
}: Flags): Promise<Pick<CredentialInput, 'password' | 'privateKey' | 'passphrase'>> {
  if (key && file)
    throw new UsageError({
      en: 'give --ssh-key or --ssh-password-file, not both',
      zh: '--ssh-key 和 --ssh-password-file 只能指定一个',
    });
  if (key)
    return {
      privateKey: await readSecret({ file: key }, '--ssh-key'),
      passphrase: process.env.DECK_SSH_PASSPHRASE || undefined,
    };
  const password = file ? await readSecret({ file }, '--ssh-password-file') : process.env.DECK_SSH_PASSWORD;
  if (!password)
    throw new UsageError({
      en: '--ssh-user needs --ssh-key, --ssh-password-file or the variable DECK_SSH_PASSWORD',
      zh: '--ssh-user 须与 --ssh-key、--ssh-password-file 或环境变量 DECK_SSH_PASSWORD 同用',
    });
  return { password };
}

export async function loginIn(
  flags: Flags,
  usualSudo: CredentialInput['sudo'] = 'none',
): Promise<WantedLogin | undefined> {
  const { credential, 'ssh-user': user, 'work-as': workAs } = flags;
  const own = (['ssh-user', 'ssh-key', 'ssh-password-file', 'sudo', 'work-as'] as const).find(
    (flag) => flags[flag],
  );
  if (!own) return credential ? { credential } : undefined;
  if (credential)
    throw new UsageError({
      en: `give --credential or --${own}, not both`,
      zh: `--credential 和 --${own} 只能指定一个`,
    });
  if (!user) throw new UsageError({ en: `--${own} needs --ssh-user`, zh: `--${own} 须与 --ssh-user 同用` });
  for (const flag of ['ssh-user', 'work-as'] as const)
    if (!(flag === 'ssh-user' ? SshLogin : UnixUser).optional().safeParse(flags[flag]).success)
      throw new UsageError({
        en: `--${flag} must be the name of a Linux user`,
        zh: `--${flag} 须为 Linux 用户名`,
      });
  const sudo =
    flags.sudo === undefined
      ? usualSudo
      : CredentialInput.shape.sudo.exclude(['auto']).safeParse(flags.sudo).data;
  if (!sudo)
    throw new UsageError({
      en: '--sudo must be none, nopasswd or password',
      zh: '--sudo 只能是 none、nopasswd 或 password',
    });
  if (workAs && !mayBecome({ username: user, sudo }))
    throw new UsageError({
      en: '--work-as needs --sudo nopasswd or --sudo password',
      zh: '--work-as 须与 --sudo nopasswd 或 --sudo password 同用',
    });
  const secrets = await sshSecrets(flags);
  const sudoPassword =
    sudo === 'password' ? process.env.DECK_SSH_SUDO_PASSWORD || secrets.password : undefined;
  if (sudo === 'password' && !sudoPassword)
    throw new UsageError({
      en: '--sudo password needs the variable DECK_SSH_SUDO_PASSWORD',
      zh: '--sudo password 需要环境变量 DECK_SSH_SUDO_PASSWORD',
    });
  return { user, sudo, workAs, sudoPassword, ...secrets };
}

/** Returns the DolphinDB account. */
export async function accountIn({
  user = 'admin',
  'password-file': file,
}: Flags): Promise<{ user: string; password: string }> {
  const password = file ? await readSecret({ file }, '--password-file') : process.env.DECK_DOLPHINDB_PASSWORD;
  if (!password)
    throw new UsageError({
      en: 'give the password of the DolphinDB account with --password-file or the variable DECK_DOLPHINDB_PASSWORD',
      zh: '请通过 --password-file 或环境变量 DECK_DOLPHINDB_PASSWORD 提供 DolphinDB 账户的密码',
    });
  return { user, password };
}
