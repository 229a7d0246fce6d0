// Errors of a host that accepts the login, but does not run Deck's command.
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { RemoteCommandError, seconds } from './errors';
import type { SshTarget } from './types';

/** Returns SSH-NO-SESSION for a host that refuses to open a session or to run a command in it. */
export function noSession(address: string, cause?: Error): AppError {
  return new AppError('SSH-NO-SESSION', {
    en: `${address} accepted the login, but its SSH service refused to open a session for commands.`,
    zh: `${address} 已接受登录，但其 SSH 服务拒绝打开用于执行命令的会话。`,
    seen: cause?.message,
    cause,
    remedy: {
      en: 'Set MaxSessions to 1 or more in /etc/ssh/sshd_config on the host, including its Match blocks, and reload sshd. If that is already so, see sshd’s log on the host.',
      zh: '请在该主机的 /etc/ssh/sshd_config（包括其中的 Match 块）中将 MaxSessions 设为 1 或更大，并重新加载 sshd。若已如此设置，请查看该主机上 sshd 的日志。',
    },
  });
}

/** Returns SSH-NO-SESSION for a host that gives no terminal. */
export function noTerminal(address: string, cause: Error): AppError {
  return new AppError('SSH-NO-SESSION', {
    en: `This step needs a terminal, but the SSH service on ${address} refused to open one.`,
    zh: `此步骤需要终端，但 ${address} 的 SSH 服务拒绝分配终端。`,
    seen: cause.message,
    cause,
    remedy: {
      en: 'Set “PermitTTY yes” in /etc/ssh/sshd_config on the host and reload sshd. Remove “no-pty” and “restrict” before the key in authorized_keys.',
      zh: '请在该主机的 /etc/ssh/sshd_config 中设置“PermitTTY yes”并重新加载 sshd，同时删除 authorized_keys 中密钥前的“no-pty”和“restrict”。',
    },
  });
}

/** Returns the remedy for an expired password. */
export const renewPassword = (username: string): Text => ({
  en: `Run “passwd ${quote(username)}” as root on the host. If the credential holds the password, enter the new one there. This is needed even if Deck signs in with a key.`,
  zh: `请在该主机上以 root 执行“passwd ${quote(username)}”；若凭据中保存了密码，请同时更新。即使 Deck 使用密钥登录，也需要更新过期的密码。`,
});

/** Matches what sshd and PAM print for an expired password. */
export const PASSWORD_EXPIRED =
  /password (has )?expired|password change required|required to change your password|必须立即更改密码|密码已?过期/i;

/** Returns SSH-COMMAND for a command that the user's login shell never started, with what the host printed instead. */
export function commandNotStarted(
  { address, username }: SshTarget,
  label: string,
  exitCode: number | null,
  seen: string,
): RemoteCommandError {
  const [message, remedy] = PASSWORD_EXPIRED.test(seen)
    ? [
        {
          en: `The password of ${username} on ${address} has expired, so the host runs no commands for this user.`,
          zh: `${address} 上用户 ${username} 的密码已过期，主机不再为该用户执行命令。`,
        },
        renewPassword(username),
      ]
    : [
        {
          en: `The login shell of ${username} on ${address} did not run “${label}” (exit ${exitCode}).`,
          zh: `${address} 上用户 ${username} 的登录 shell 未执行“${label}”（exit ${exitCode}）。`,
        },
        shellRemedy(username, seen),
      ];
  return new RemoteCommandError('SSH-COMMAND', message, address, label, exitCode, seen, remedy);
}

/** Returns SSH-TIMEOUT for a command that was still waiting for the login shell, or for the switch of user. */
export function startTimedOut(
  { address, username }: SshTarget,
  label: string,
  timeoutMs: number,
  { isSwitching, seen }: { isSwitching: boolean; seen: string },
): RemoteCommandError {
  const limit = seconds(timeoutMs);
  const tool = username === 'root' ? 'runuser' : 'sudo';
  const { remedy, ...message } = isSwitching
    ? {
        en: `${tool} on ${address} did not start “${label}” within ${limit} s.`,
        zh: `${address} 上的 ${tool} 未在 ${limit} 秒内启动“${label}”。`,
        remedy: {
          en: `Try ${tool} as ${username} on the host. It must ask for nothing but a password. If it is slow, add the host’s own name to its /etc/hosts.`,
          zh: `请在该主机上以 ${username} 试用 ${tool}，它不能要求密码之外的输入。如果响应很慢，请将该主机自身的主机名加入其 /etc/hosts。`,
        },
      }
    : {
        en: `The login shell of ${username} on ${address} did not start “${label}” within ${limit} s.`,
        zh: `${address} 上用户 ${username} 的登录 shell 未在 ${limit} 秒内启动“${label}”。`,
        remedy: {
          en: 'Check the host’s load. Start-up files such as ~/.bashrc, and a ForceCommand, must not wait for input or start another shell when there is no terminal.',
          zh: '请检查主机负载。没有终端时，~/.bashrc 等启动文件以及 ForceCommand 不能等待输入或启动其他 shell。',
        },
      };
  return new RemoteCommandError('SSH-TIMEOUT', message, address, label, null, seen, remedy);
}

function shellRemedy(username: string, seen: string): Text {
  const shell = {
    en: `Give ${username} a login shell that runs commands (usermod -s /bin/bash ${quote(username)}), or use another credential.`,
    zh: `请为 ${username} 设置可以执行命令的登录 shell（usermod -s /bin/bash ${quote(username)}），或使用其他凭据。`,
  };
  if (/account is currently not available|: restricted/i.test(seen)) return shell;
  // The images of cloud providers answer root with this.
  const other = /Please login as the user "([\w.-]+)"/.exec(seen)?.[1];
  if (other)
    return { en: `Use a credential for ${other}, with sudo.`, zh: `请改用 ${other} 的凭据，并启用 sudo。` };
  return {
    en: `Check that no ForceCommand or ChrootDirectory in /etc/ssh/sshd_config applies to ${username}, that the key in authorized_keys has no “command=”, and that the shell’s start-up files do not exit or start another program. ${shell.en}`,
    zh: `请确认 /etc/ssh/sshd_config 中的 ForceCommand 和 ChrootDirectory 不作用于 ${username}，authorized_keys 中的密钥不带“command=”，且 shell 的启动文件不会退出或转而运行其他程序。${shell.zh}`,
  };
}
