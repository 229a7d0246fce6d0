import 'server-only';
import pMap from 'p-map';
import { isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { WITH_SBIN } from './probe/script';

interface Listed {
  id: string;
  address: string;
}

type OnHost = <T>(hostId: string, work: (conn: HostConnection) => Promise<T>) => Promise<T>;

const HOSTS_AT_ONCE = 20;

/**
 * Clones share a host key and a machine ID, and even the boot ID if they were copied while running, but not their
 * addresses. Containers share the boot ID, but not the network namespace.
 */
const IDENTITY = [
  WITH_SBIN,
  'cat /proc/sys/kernel/random/boot_id',
  'readlink /proc/self/ns/net',
  `{ hostname -I || ip -o addr show scope global | awk '{sub("/.*", "", $4); print $4}'; } 2>/dev/null | xargs -n 1 | sort`,
].join('\n');

async function identityOn(conn: HostConnection): Promise<string | undefined> {
  const options = { timeoutMs: 15_000, readOnly: true, check: false, label: 'identify the machine' };
  const { stdout } = await conn.exec(IDENTITY, options);
  return /^[0-9a-f-]{36}$/m.test(stdout) ? stdout : undefined;
}

const oneMachine = (addresses: string[]): Finding =>
  finding.error('H-NET-05', {
    en: `These hosts are the same machine: ${addresses.join(', ')}.`,
    zh: `以下主机是同一台机器：${addresses.join('、')}。`,
    why: {
      en: 'Their nodes would share ports and directories, and would all fail together.',
      zh: '其上的节点会争用端口和目录，并且会同时故障。',
    },
    remedy: {
      en: 'List the machine only once among the cluster’s hosts.',
      zh: '请在集群的主机中只保留其中一个。',
    },
  });

/** Returns an error for each machine that the `joining` hosts would put into a cluster twice. Other checks report a host that does not respond. */
export async function listedTwice(joining: Listed[], known: Listed[], onHost: OnHost): Promise<Finding[]> {
  const hosts = [...known, ...joining];
  if (joining.length === 0 || hosts.length < 2) return [];
  const identify = async (host: Listed) => {
    const identity = await onHost(host.id, identityOn).catch((error: unknown) => {
      if (!isAppError(error)) throw error;
    });
    return identity ? [{ host, identity }] : [];
  };
  const seen = (await pMap(hosts, identify, { concurrency: HOSTS_AT_ONCE })).flat();
  return [...groupBy(seen, ({ identity }) => identity).values()]
    .filter((same) => same.length > 1 && same.some(({ host }) => joining.includes(host)))
    .map((same) => oneMachine(same.map(({ host }) => host.address)));
}
