// Errors of a login. They follow from the observed text alone, which is all that is stored of a rejection.

import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import type { Text } from '@/lib/core/text';
import { PASSWORD_EXPIRED, renewPassword } from './session-errors';
import type { SshTarget } from './types';

/** pam_nologin rejects all logins during boot and shutdown, whatever the password. */
export const NO_LOGIN = /system is (booting up|going down)/i;

/** Returns SSH-AUTH. It is never retried automatically, because hosts lock accounts. */
export function loginFailed(target: SshTarget, detail: { seen: string; cause?: unknown }): AppError {
  const { address, username } = target;
  return new AppError('SSH-AUTH', {
    en: `${address} rejected the login of user ${username}.`,
    zh: `${address} 拒绝了用户 ${username} 的登录。`,
    ...detail,
    remedy: loginRemedy(target, detail.seen) ?? {
      en: 'Check the user name and the password or key. If they are right, check AllowUsers, DenyUsers, AllowGroups and PermitRootLogin in /etc/ssh/sshd_config. sshd’s log on the host gives the reason. After several failed attempts, a host may lock the account for a while.',
      zh: '请检查用户名、密码或密钥；若均无误，请检查 /etc/ssh/sshd_config 中的 AllowUsers、DenyUsers、AllowGroups 和 PermitRootLogin，具体原因见该主机上 sshd 的日志。多次输错后，主机可能在一段时间内连正确的密码也拒绝。',
    },
  });
}

/** Returns SSH-AUTH for a connection that ended before the host had judged the secret. */
export function loginBrokenOff(target: SshTarget, detail: { seen: string; cause?: unknown }): AppError {
  const { address, username } = target;
  return new AppError('SSH-AUTH', {
    en: `${address} closed the connection during the login of user ${username}.`,
    zh: `${address} 在用户 ${username} 登录的过程中关闭了连接。`,
    ...detail,
    remedy: accountRemedy(username, detail.seen) ?? {
      en: 'sshd’s log on the host gives the reason. PAM ends a login in this way if /etc/nologin or /etc/security/access.conf forbids it.',
      zh: '具体原因见该主机上 sshd 的日志。/etc/nologin 或 /etc/security/access.conf 禁止登录时，PAM 会以这种方式结束登录。',
    },
  });
}

function accountRemedy(username: string, seen: string): Text | undefined {
  if (/account has expired|[帐账][户号]已(失效|过期)/i.test(seen))
    return {
      en: `The account has expired. Run “chage -E -1 ${quote(username)}” as root on the host.`,
      zh: `该账户已过期。请在该主机上以 root 执行“chage -E -1 ${quote(username)}”。`,
    };
  if (PASSWORD_EXPIRED.test(seen)) return renewPassword(username);
  if (/locked due to \d+ failed/i.test(seen))
    return {
      en: `The account is locked after failed logins. Run “faillock --user ${quote(username)} --reset” as root on the host (pam_tally2 on older systems).`,
      zh: `该账户因多次登录失败而被锁定。请在该主机上以 root 执行“faillock --user ${quote(username)} --reset”（较旧的系统使用 pam_tally2）。`,
    };
  if (NO_LOGIN.test(seen))
    return {
      en: 'The host is starting or shutting down. Try again when it is up.',
      zh: '主机正在启动或关机，请在其启动完成后重试。',
    };
  return undefined;
}

/** Returns the remedy that fits what the host revealed, or undefined if it only rejected a password. */
export function loginRemedy({ username, privateKey, password }: SshTarget, seen: string): Text | undefined {
  const account = accountRemedy(username, seen);
  if (account) return account;
  if (
    seen.includes(NOTE.secondMethod) ||
    /(verification code|one-time password|passcode|\bOTP\b|验证码|动态口令)[^.。]*[:：]/i.test(seen)
  )
    return {
      en: `The host demands a second authentication method, which Deck does not support. Allow a single method for ${username} in /etc/ssh/sshd_config (AuthenticationMethods) and /etc/pam.d/sshd, and reload sshd.`,
      zh: `该主机要求第二种认证方式，Deck 不支持。请在 /etc/ssh/sshd_config（AuthenticationMethods）和 /etc/pam.d/sshd 中允许 ${username} 仅用一种方式认证，并重新加载 sshd。`,
    };
  const offered = new RegExp(`^${NOTE.offered}(.*)`).exec(seen)?.[1]?.split(', ');
  const usable = [
    ...(privateKey ? ['publickey'] : []),
    ...(password === undefined ? [] : ['password', 'keyboard-interactive']),
  ];
  const setting = privateKey ? 'PubkeyAuthentication' : 'PasswordAuthentication';
  if (offered?.every((method) => !usable.includes(method)))
    return {
      en: `The host does not allow this credential’s authentication method. Use a password or key if it offers that, or set “${setting} yes” in /etc/ssh/sshd_config and reload sshd.`,
      zh: `该主机不允许此凭据的认证方式。请改用主机允许的密码或密钥方式，或在 /etc/ssh/sshd_config 中设置“${setting} yes”并重新加载 sshd。`,
    };
  if (!privateKey) return undefined;
  return {
    en: `Add the public key to ~${username}/.ssh/authorized_keys, or use a password: Deck does not use SSH certificates or ssh-agent. If the key is there, sshd’s log on the host gives the reason, such as AllowUsers, PermitRootLogin or a home directory that others can write to.`,
    zh: `请将公钥加入 ~${username}/.ssh/authorized_keys，或改用密码：Deck 不使用 SSH 证书或 ssh-agent。若公钥已在其中，具体原因见该主机上 sshd 的日志，例如 AllowUsers、PermitRootLogin，或主目录可被其他用户写入。`,
  };
}
