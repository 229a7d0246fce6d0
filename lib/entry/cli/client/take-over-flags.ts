import { isAppError } from '@/lib/core/errors';
import { CredentialInput, mayBecome, UnixUser } from '@/lib/inventory/hosts/credential-schemas';
import { parseHostList } from '@/lib/inventory/hosts/host-list';
import type { Flags } from '../usage';
import { UsageError } from '../usage-error';
import type { WantedHost, WantedLogin } from './ensure-hosts';
import { EXIT, failure } from './failure';
import { readSecret } from './secret-source';

export const LOGIN_FLAGS = '--ssh-user, --ssh-key / --ssh-password-file / DECK_SSH_PASSWORD';

export function hostsIn(lines: string, { via }: Flags): WantedHost[] {
  if (lines.includes('@'))
    throw new UsageError('give a host as ADDRESS or ADDRESS:PORT, and its user with --ssh-user');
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
  if (key && file) throw new UsageError('give --ssh-key or --ssh-password-file, not both');
  if (key)
    return {
      privateKey: await readSecret({ file: key }, '--ssh-key'),
      passphrase: process.env.DECK_SSH_PASSPHRASE || undefined,
    };
  const password = file ? await readSecret({ file }, '--ssh-password-file') : process.env.DECK_SSH_PASSWORD;
  if (!password)
    throw new UsageError('--ssh-user needs --ssh-key, --ssh-password-file or the variable DECK_SSH_PASSWORD');
  return { password };
}

export async function loginIn(flags: Flags): Promise<WantedLogin | undefined> {
  const { credential, 'ssh-user': user, 'work-as': workAs } = flags;
  const own = (['ssh-user', 'ssh-key', 'ssh-password-file', 'sudo', 'work-as'] as const).find(
    (flag) => flags[flag],
  );
  if (!own) return credential ? { credential } : undefined;
  if (credential) throw new UsageError(`give --credential or --${own}, not both`);
  if (!user) throw new UsageError(`--${own} needs --ssh-user`);
  for (const flag of ['ssh-user', 'work-as'] as const)
    if (!UnixUser.optional().safeParse(flags[flag]).success)
      throw new UsageError(`--${flag} must be the name of a Linux user`);
  const sudo = CredentialInput.shape.sudo.safeParse(flags.sudo ?? 'none').data;
  if (!sudo) throw new UsageError('--sudo must be none, nopasswd or password');
  if (workAs && !mayBecome({ username: user, sudo }))
    throw new UsageError('--work-as needs --sudo nopasswd or --sudo password');
  const secrets = await sshSecrets(flags);
  const sudoPassword =
    sudo === 'password' ? process.env.DECK_SSH_SUDO_PASSWORD || secrets.password : undefined;
  if (sudo === 'password' && !sudoPassword)
    throw new UsageError('--sudo password needs the variable DECK_SSH_SUDO_PASSWORD');
  return { user, sudo, workAs, sudoPassword, ...secrets };
}

/** Returns the DolphinDB account. */
export async function accountIn({
  user = 'admin',
  'password-file': file,
}: Flags): Promise<{ user: string; password: string }> {
  const password = file ? await readSecret({ file }, '--password-file') : process.env.DECK_DOLPHINDB_PASSWORD;
  if (!password)
    throw new UsageError(
      'give the password of the DolphinDB account with --password-file or the variable DECK_DOLPHINDB_PASSWORD',
    );
  return { user, password };
}
