// Errors of the name lookup and of the TCP connection.
import { AppError } from '@/lib/core/errors/errors';
import type { Remedy, Text } from '@/lib/core/text';

/** Returns the layer that failed and its remedy, from a system error or the words of a jump host's sshd. */
export function networkFailure(seen: string): Text & { remedy: Remedy } {
  if (/^(ENOTFOUND|EAI_AGAIN)$|\bname\b|hostname/i.test(seen))
    return {
      en: 'The name lookup failed.',
      zh: '主机名解析失败。',
      remedy: {
        en: 'Check the spelling. Add the name to DNS or to /etc/hosts on the machine that connects, or use the IP address.',
        zh: '请检查拼写。可将该名称加入 DNS 或发起连接的机器的 /etc/hosts，或改用 IP 地址。',
      },
    };
  if (/refused/i.test(seen))
    return {
      en: 'The TCP connection was refused.',
      zh: 'TCP 连接被拒绝。',
      remedy: {
        en: 'Run “ss -ltn” on the host. If the port is missing, start its service or correct the port. If it is there, check its address and the firewall.',
        zh: '请在该主机上执行“ss -ltn”。若没有该端口，请启动相应服务或更正端口；若有，请检查其监听地址和防火墙。',
      },
    };
  const remedy = {
    en: 'Check the address, that the host is up, and that no firewall or cloud security group blocks the port.',
    zh: '请检查地址是否正确、主机是否开机，以及防火墙或云安全组是否拦截了该端口。',
  };
  if (/^E(HOST|NET)UNREACH$|no route|unreachable/i.test(seen))
    return {
      en: 'The network reported no route for the TCP connection.',
      zh: '建立 TCP 连接时，网络报告没有可用路由。',
      remedy,
    };
  if (/^ETIMEDOUT$|timed out/i.test(seen))
    return { en: 'The TCP connection got no answer.', zh: 'TCP 连接没有得到响应。', remedy };
  return { en: 'The TCP connection failed.', zh: 'TCP 连接失败。', remedy };
}

/** Returns SSH-UNREACHABLE: no TCP connection. */
export function unreachable(
  address: string,
  port: number,
  detail: { seen: string; systemError?: string; cause?: unknown },
): AppError {
  const { en, zh, remedy } = networkFailure(detail.systemError ?? detail.seen);
  return new AppError('SSH-UNREACHABLE', {
    en: `${address}:${port} cannot be reached over SSH. ${en}`,
    zh: `无法通过 SSH 连接 ${address}:${port}。${zh}`,
    ...detail,
    remedy: {
      en: `${remedy.en} If the SSH address or port has changed, an administrator can edit it on the host’s page.`,
      zh: `${remedy.zh}若 SSH 地址或端口已变更，管理员可在该主机的页面中修改。`,
      targets: [...(remedy.targets ?? []), 'POST /hosts/{hostId} address port'],
    },
  });
}
