import 'server-only';
import { type Access, fullAccess } from '@/lib/core/access/access';
import { hideSecrets } from '@/lib/core/config/secret-values';
import type { Finding } from '@/lib/core/findings/finding';
import { db, type Tx } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { HostFacts } from './probe/facts-schema';
import { savedHost } from './saved';
import type { HostRow } from './schemas';
import { shownHost, visibleHosts } from './visible';

const include = {
  credential: { select: { name: true, username: true, workAs: true } },
  via: { select: { name: true } },
  clusters: { include: { cluster: { select: { id: true, name: true } } } },
} as const;

type Stored = NonNullable<Awaited<ReturnType<typeof readOne>>>;

function readOne(id: string, access: Access) {
  return db().host.findFirst({ where: { id, ...visibleHosts(access) }, include });
}

function toRow(host: Stored): HostRow {
  const facts = host.facts ? HostFacts.safeParse(host.facts).data : undefined;
  return {
    id: host.id,
    name: host.name,
    address: host.address,
    port: host.port,
    ...(host.nodeAddress ? { nodeAddress: host.nodeAddress } : {}),
    viaId: host.viaId,
    ...(host.via ? { via: host.via.name } : {}),
    nodePorts: host.nodePorts as HostRow['nodePorts'],
    allowPlain: host.allowPlain,
    credentialId: host.credentialId,
    credential: host.credential.name,
    username: host.credential.username,
    ...(host.credential.workAs && { workAs: host.credential.workAs }),
    ...(host.hostKey ? { hostKey: host.hostKey, hostKeyType: host.hostKeyType ?? '' } : {}),
    ...(facts ? { facts: { ...facts, dolphindb: hideSecrets(facts.dolphindb) } } : {}),
    ...(host.factsAt ? { factsAt: host.factsAt.toISOString() } : {}),
    findings: (host.findings ?? []) as unknown as Finding[],
    ...(host.lastError ? { lastError: host.lastError as unknown as HostRow['lastError'] } : {}),
    clusters: host.clusters.map(({ cluster, nodeAddress }) => ({
      ...cluster,
      ...(nodeAddress && { nodeAddress }),
    })),
  } as HostRow;
}

async function readHosts(access: Access): Promise<HostRow[]> {
  const hosts = await db().host.findMany({ where: visibleHosts(access), include, orderBy: { name: 'asc' } });
  return hosts.map((host) => shownHost(toRow(host), access));
}

const allHosts = sharedValue('page-hosts', () => readHosts(fullAccess));

/** Returns the inventory sorted by name, with the results of the last check and without secrets. The caller must not change it. */
export const listHosts = (access: Access = fullAccess): Promise<HostRow[]> =>
  access.deck ? allHosts() : readHosts(access);

/** Returns one host, or undefined. */
export async function getHost(id: string, access: Access = fullAccess): Promise<HostRow | undefined> {
  const host = await readOne(id, access);
  return host ? shownHost(toRow(host), access) : undefined;
}

/** Returns a host's settings, for the audit entry of a change. */
export const settingsOf = async (tx: Tx, id: string): Promise<object> =>
  savedHost(toRow(await tx.host.findUniqueOrThrow({ where: { id }, include })));

/** Returns all hosts by name, for selection lists. */
export function hostNames(): Promise<{ id: string; name: string }[]> {
  return db().host.findMany({ select: { id: true, name: true }, orderBy: { name: 'asc' } });
}
