import { AppError, isAppError } from '@/lib/core/errors/errors';
import { networkFailure } from './network-errors';
import type { SshTarget } from './types';

interface NodeLocation {
  address: string;
  port: number;
}

/** Returns SSH-UNREACHABLE for a target whose jump host Deck cannot reach. */
export function noRouteTo({ address, port }: NodeLocation, via: NodeLocation, cause: AppError): AppError {
  const { text, detail } = cause;
  return new AppError('SSH-UNREACHABLE', {
    en: `Deck cannot connect to ${via.address}, which it needs to reach ${address}:${port}: ${text.en}`,
    zh: `Deck 须经 ${via.address} 连接 ${address}:${port}，但无法连接该主机：${text.zh}`,
    ...detail,
    cause,
  });
}

const hopsTo = ({ address, via }: SshTarget): string => (via ? `${hopsTo(via)} → ${address}` : address);

/** Returns SSH-UNREACHABLE for a route that timed out. Any of its hosts may be the cause. */
export function silentRoute({ address, port }: NodeLocation, via: SshTarget): AppError {
  return new AppError('SSH-UNREACHABLE', {
    en: `Deck got no response on the SSH route ${hopsTo(via)}, which it needs to reach ${address}:${port}.`,
    zh: `Deck 须经 SSH 路径 ${hopsTo(via)} 连接 ${address}:${port}，但该路径没有响应。`,
    seen: 'timed out',
    remedy: {
      en: 'Check each host on the route and its network, starting with the first.',
      zh: '请从第一台开始，依次检查该路径上的主机及其网络。',
    },
  });
}

/** Returns SSH-UNREACHABLE for a target that a host cannot reach or forward to. In ssh2's `cause`, reason 1 means prohibited (RFC 4254 section 5.1). */
export function noRouteOn(
  { address, port }: NodeLocation,
  via: NodeLocation,
  cause: Error & { reason?: unknown },
): AppError {
  const seen = cause.message.replace(/^\(SSH\) Channel open failure: /, '');
  if (cause.reason === 1) return notForwarded(`${address}:${port}`, via.address, { seen, cause });
  const { en, zh, remedy } = networkFailure(seen);
  return new AppError('SSH-UNREACHABLE', {
    en: `${address}:${port} cannot be reached from ${via.address}. ${en}`,
    zh: `从 ${via.address} 无法连接 ${address}:${port}。${zh}`,
    seen,
    cause,
    remedy,
  });
}

/** Returns whether the target's own port refused the connection, and not a host on the way to it. */
export const isRefusedByTarget = ({ detail: { cause, seen = '' } }: AppError): boolean =>
  !isAppError(cause) && /refused/i.test(seen);

/** Returns whether an SSH service refused to forward, as opposed to failing to connect. */
export const isProhibited = ({ detail: { cause } }: AppError): boolean =>
  cause instanceof Error && 'reason' in cause && cause.reason === 1;

function notForwarded(site: string, via: string, detail: { seen: string; cause: unknown }): AppError {
  return new AppError('SSH-UNREACHABLE', {
    en: `The SSH service on ${via} does not allow forwarding to ${site}.`,
    zh: `${via} 的 SSH 服务不允许转发到 ${site}。`,
    ...detail,
    remedy: {
      en: `Set “AllowTcpForwarding yes” in /etc/ssh/sshd_config on ${via} and reload sshd. Forwarding can also be blocked by PermitOpen in that file, or by the “restrict” option before the key in authorized_keys.`,
      zh: `请在 ${via} 的 /etc/ssh/sshd_config 中设置“AllowTcpForwarding yes”并重新加载 sshd。该文件中的 PermitOpen，或 authorized_keys 中密钥前的“restrict”选项，也可能阻止转发。`,
    },
  });
}
