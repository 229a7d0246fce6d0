import 'server-only';
import { isConfiguredForHttps } from '@/lib/cluster/records/https';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { toAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { targetFor } from '@/lib/inventory/hosts/target';
import { db } from '@/lib/platform/db/client';
import { ALLOW_A_SAFE_WAY } from '@/lib/protocols/dolphindb/private-link';
import { openThrough } from '@/lib/protocols/ssh/dial';
import { isProhibited } from '@/lib/protocols/ssh/route-errors';

const TUNNEL_MS = 5000;

async function check(hostId: string, address: string, port: number): Promise<Finding[]> {
  if (await db().host.count({ where: { id: hostId, allowPlain: true } })) return [];
  try {
    (await openThrough(await targetFor(hostId), { address, port }, { timeoutMs: TUNNEL_MS })).destroy();
    return [];
  } catch (caught) {
    const error = toAppError(caught);
    // Nothing listens on the port yet, and other checks report a host that is down.
    if (!isProhibited(error)) return [];
    const blocked = finding.error('H-NET-03', {
      en: `${error.text.en} Deck needs that tunnel to set the cluster’s password.`,
      zh: `${error.text.zh}Deck 需要通过该隧道设置集群密码。`,
      seen: error.detail.seen,
      remedy: ALLOW_A_SAFE_WAY,
    });
    return [{ ...blocked, host: address }];
  }
}

/** Blocks a deployment that would start its controllers, and then have no safe way to set the password. */
export async function tunnelFindings({ spec, hosts }: ResolvedCluster): Promise<Finding[]> {
  const plain = spec.nodes.filter((node) => holdsMetadata(node) && !isConfiguredForHttps(spec, node));
  const checks = hosts.flatMap(({ id, address }) => {
    const node = plain.find(({ host }) => host === address);
    return node ? [check(id, address, node.port)] : [];
  });
  return (await Promise.all(checks)).flat();
}
