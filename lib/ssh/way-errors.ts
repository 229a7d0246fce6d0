import { AppError } from '@/lib/errors';

interface Place {
  address: string;
  port: number;
}

/** Gives SSH-UNREACHABLE for what lies behind a host to which Deck itself does not get; `error` says why. */
export function noWayTo({ address, port }: Place, via: Place, { text, detail }: AppError): AppError {
  return new AppError('SSH-UNREACHABLE', {
    en: `${address}:${port} is reached through ${via.address}, and Deck does not get there: ${text.en}`,
    zh: `${address}:${port} 须经 ${via.address} 连接，但无法连上后者：${text.zh}`,
    ...detail,
  });
}

/** Gives SSH-UNREACHABLE for what a host does not reach, or to which it lets nobody on; `cause` is ssh2's, whose reason 1 is a ban (RFC 4254 section 5.1). */
export function noWayOn({ address, port }: Place, via: Place, cause: Error & { reason?: unknown }): AppError {
  const seen = cause.message.replace(/^\(SSH\) Channel open failure: /, '');
  if (cause.reason === 1) return notForwarded(`${address}:${port}`, via.address, { seen, cause });
  return new AppError('SSH-UNREACHABLE', {
    en: `From ${via.address}, ${address}:${port} cannot be reached.`,
    zh: `从 ${via.address} 无法连接 ${address}:${port}。`,
    seen,
    cause,
    remedy: {
      en: 'Check that something listens there, and that no firewall is in between.',
      zh: '请检查该端口是否有服务监听，以及中间是否有防火墙拦截。',
    },
  });
}

function notForwarded(site: string, via: string, detail: { seen: string; cause: unknown }): AppError {
  return new AppError('SSH-UNREACHABLE', {
    en: `The SSH service of ${via} forwards no connection to ${site}.`,
    zh: `${via} 的 SSH 服务不允许转发到 ${site}。`,
    ...detail,
    remedy: {
      en: `Set “AllowTcpForwarding yes” in /etc/ssh/sshd_config on ${via} and reload sshd. PermitOpen there, or “restrict” before the key in authorized_keys, forbid it too.`,
      zh: `请在 ${via} 的 /etc/ssh/sshd_config 中设置“AllowTcpForwarding yes”并重新加载 sshd。PermitOpen 以及 authorized_keys 中密钥前的“restrict”也会禁止转发。`,
    },
  });
}
