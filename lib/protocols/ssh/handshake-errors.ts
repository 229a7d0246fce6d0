// Errors of a connection that fails before Deck is signed in.
import { AppError } from '@/lib/core/errors';
import type { Text } from '@/lib/core/text';
import { authFailed } from './errors';
import { PASSWORD_EXPIRED, renewPassword } from './session-errors';
import type { SshTarget } from './types';

type Site = Pick<SshTarget, 'address' | 'port'>;

const SSH_GREETING = /^SSH-\d/m;
/** What sshd sends instead of its greeting because of MaxStartups or PerSourcePenalties. */
const SSH_BUSY = /Exceeded MaxStartups|Not allowed at this time/;

const SETTINGS: [RegExp, string][] = [
  [/key exchange/, 'KexAlgorithms: ecdh-sha2-nistp256'],
  [/host key/, 'HostKeyAlgorithms: ssh-ed25519,rsa-sha2-256'],
  [/cipher/, 'Ciphers: aes256-ctr'],
  [/MAC/, 'MACs: hmac-sha2-256'],
];

/** Returns the first line that a server sent, without control characters. */
export const firstLine = (received: string): string =>
  (received.trim().split('\n', 1)[0] ?? '')
    .replace(/[^ -~]+/g, ' ')
    .trim()
    .slice(0, 120);

/** Returns whether the bytes that a server sent first come from something other than an SSH service. */
export const isOtherService = (received: string): boolean =>
  received !== '' && !SSH_GREETING.test(received) && !SSH_BUSY.test(received);

/** Returns SSH-UNREACHABLE for a port on which another service responds. */
export function notSsh({ address, port }: Site, received: string): AppError {
  return new AppError('SSH-UNREACHABLE', {
    en: `The service at ${address}:${port} is not an SSH service.`,
    zh: `${address}:${port} 上的服务不是 SSH 服务。`,
    seen: firstLine(received) || 'binary data',
    remedy: {
      en: 'Edit the host and enter the port that its SSH service listens on, usually 22.',
      zh: '请编辑该主机，填写其 SSH 服务监听的端口（通常为 22）。',
    },
  });
}

/** Returns SSH-UNREACHABLE for a key exchange that failed, or that the host broke off, as sshd does if no algorithm fits. */
export function noAlgorithm({ address, port }: Site, cause: Error): AppError {
  const isCertain = /no matching/.test(cause.message);
  const named = SETTINGS.filter(([words]) => isCertain && words.test(cause.message));
  const lines = (named.length > 0 ? named : SETTINGS).map(([, line]) => line).join('; ');
  return new AppError('SSH-UNREACHABLE', {
    ...(isCertain
      ? {
          en: `Deck and the SSH service at ${address}:${port} have no algorithm in common.`,
          zh: `Deck 与 ${address}:${port} 的 SSH 服务没有共同支持的算法。`,
        }
      : {
          en: `The key exchange with the SSH service at ${address}:${port} failed. Usually the service has no algorithm in common with Deck.`,
          zh: `与 ${address}:${port} 的 SSH 服务交换密钥失败，通常是因为双方没有共同支持的算法。`,
        }),
    seen: cause.message,
    cause,
    remedy: {
      en: `In /etc/ssh/sshd_config on the host, add an algorithm that Deck supports (${lines}), and reload sshd. sshd’s log on the host has the details.`,
      zh: `请在该主机的 /etc/ssh/sshd_config 中添加 Deck 支持的算法（${lines}），并重新加载 sshd。详情见该主机上 sshd 的日志。`,
    },
  });
}

/** Returns SSH-UNREACHABLE for a host that kept closing the connection before the key exchange was complete. */
export function dropped(site: Site, received: string, cause: Error): AppError {
  if (SSH_GREETING.test(received)) return noAlgorithm(site, cause);
  return new AppError('SSH-UNREACHABLE', {
    en: `${site.address}:${site.port} accepted the connection, but closed it without an SSH greeting.`,
    zh: `${site.address}:${site.port} 已接受连接，但未发送 SSH 问候信息就将其关闭。`,
    seen: firstLine(received) || cause.message,
    cause,
    remedy: {
      en: 'Check that this is the SSH port. sshd closes new connections when it reaches its MaxStartups or PerSourcePenalties limits, or when /etc/hosts.deny lists Deck’s address.',
      zh: '请确认该端口是 SSH 端口。sshd 达到 MaxStartups 或 PerSourcePenalties 限制，或 Deck 的地址列在 /etc/hosts.deny 中时，会关闭新连接。',
    },
  });
}

/** What a host revealed during a login that failed. */
export interface LoginTrace {
  /** The methods that the host offered last. */
  offered?: string[];
  /** The host accepted one method and demanded another. */
  isPartial: boolean;
  /** Its banners and prompts. */
  messages: string[];
}

/** Returns SSH-AUTH with the remedy that fits what the host revealed. */
export function loginFailed(
  target: SshTarget,
  trace: LoginTrace,
  detail: { seen: string; cause?: unknown },
): AppError {
  const error = authFailed(target.address, target.username, detail);
  const remedy = loginRemedy(target, trace);
  return remedy ? new AppError(error.code, { ...error.text, ...detail, remedy }) : error;
}

function loginRemedy(target: SshTarget, { offered, isPartial, messages }: LoginTrace): Text | undefined {
  const { username } = target;
  const said = messages.join('\n');
  if (/account has expired|[帐账][户号]已(失效|过期)/i.test(said))
    return {
      en: `The account has expired. Run “chage -E -1 ${username}” as root on the host.`,
      zh: `该账户已过期。请在该主机上以 root 执行“chage -E -1 ${username}”。`,
    };
  if (PASSWORD_EXPIRED.test(said)) return renewPassword(username);
  if (isPartial)
    return {
      en: `The host demands a second authentication method. In /etc/ssh/sshd_config, allow a single method for ${username} (AuthenticationMethods), and reload sshd.`,
      zh: `该主机要求第二种认证方式。请在 /etc/ssh/sshd_config 中允许 ${username} 仅用一种方式认证（AuthenticationMethods），并重新加载 sshd。`,
    };
  const usable = [
    ...(target.privateKey ? ['publickey'] : []),
    ...(target.password === undefined ? [] : ['password', 'keyboard-interactive']),
  ];
  if (!offered || offered.some((method) => usable.includes(method))) return undefined;
  const setting = target.privateKey ? 'PubkeyAuthentication' : 'PasswordAuthentication';
  return {
    en: `The host does not allow this credential’s authentication method. Use a method that it offers, or set “${setting} yes” in /etc/ssh/sshd_config and reload sshd.`,
    zh: `该主机不允许此凭据的认证方式。请改用主机提供的方式，或在 /etc/ssh/sshd_config 中设置“${setting} yes”并重新加载 sshd。`,
  };
}
