import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isIp, isLoopback } from '@/lib/core/lint/addresses';
import type { HostFacts } from './facts-schema';
import type { PlannedUse } from './planned-use';

const NAMED = 6;

/** Warns of a node address that is on none of the host's interfaces, such as a cloud's floating IP. */
export function checkAddress(
  { addresses }: Pick<HostFacts, 'addresses'>,
  { address = '' }: PlannedUse,
): Finding[] {
  // A host without `ip` and `hostname -I` reports no addresses.
  if (!isIp(address) || isLoopback(address) || addresses.length === 0 || addresses.includes(address))
    return [];
  const all = addresses.some(isIp) ? addresses.filter(isIp) : addresses;
  const own = all.slice(0, NAMED).join(', ') + (all.length > NAMED ? ' …' : '');
  return [
    finding.warning('H-NET-04', {
      en: `The host does not have the address ${address} on any interface. It has ${own}.`,
      zh: `该主机的网卡上没有地址 ${address}，其实际地址为 ${own}。`,
      why: {
        en: 'With a mapped (NAT) address, the nodes start only if every host, including this one, can connect to it.',
        zh: '使用映射（NAT）地址时，所有主机（包括本机）都必须能连接该地址，节点才能启动。',
      },
      remedy: {
        en: 'Edit the host, and enter its own address as “Address for nodes”. In a cluster file, make that the host’s address, and put the mapped one in ssh.address.',
        zh: '请编辑该主机，在“节点地址”中填写其实际地址。在集群文件中，请将主机的 address 设为实际地址，并把映射地址写入 ssh.address。',
        targets: ['field nodeAddress'],
      },
    }),
  ];
}
