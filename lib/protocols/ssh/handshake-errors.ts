// Errors of a connection that fails before Deck is signed in.
import { AppError } from '@/lib/core/errors/errors';
import { seconds } from './errors';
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
const firstLine = (received: string): string =>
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

/** Returns the error for the phase that did not finish. `received` is what the host has sent, until the key exchange is complete. */
export function lateError(site: Site, timeoutMs: number, received: string | undefined): AppError {
  const at = `${site.address}:${site.port}`;
  const limit = seconds(timeoutMs);
  if (received === undefined)
    return new AppError('SSH-TIMEOUT', {
      en: `The SSH service at ${at} responds, but did not finish the login within ${limit} s.`,
      zh: `${at} 的 SSH 服务有响应，但未在 ${limit} 秒内完成登录。`,
      seen: 'no answer during sign-in',
      remedy: {
        en: 'See sshd’s log on the host. A login can wait for DNS (set “UseDNS no” in /etc/ssh/sshd_config), a directory server or a home directory on the network.',
        zh: '请查看该主机上 sshd 的日志。登录可能在等待 DNS（可在 /etc/ssh/sshd_config 中设置“UseDNS no”）、目录服务器或位于网络上的主目录。',
      },
    });
  if (isOtherService(received)) return notSsh(site, received);
  if (received)
    return new AppError('SSH-TIMEOUT', {
      en: `${at} sent its SSH greeting, but did not finish the key exchange within ${limit} s.`,
      zh: `${at} 已发送 SSH 问候信息，但未在 ${limit} 秒内完成密钥交换。`,
      seen: `no key exchange after “${firstLine(received)}”`,
      remedy: {
        en: 'Check the host’s load, and whether a VPN or firewall on the way drops large packets (MTU).',
        zh: '请检查主机负载，以及途经的 VPN 或防火墙是否丢弃较大的数据包（MTU）。',
      },
    });
  return new AppError('SSH-TIMEOUT', {
    en: `${at} accepted the connection, but sent no SSH greeting within ${limit} s.`,
    zh: `${at} 已接受连接，但未在 ${limit} 秒内发送 SSH 问候信息。`,
    seen: 'no SSH greeting',
    remedy: {
      en: 'Check that this is the SSH port. If it is, the host may be overloaded or hung. Try again, or check the host from its local console.',
      zh: '请确认该端口是 SSH 端口。若端口无误，主机可能负载过高或已挂起，请重试或在其控制台上查看。',
    },
  });
}
