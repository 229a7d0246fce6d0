// What a change of addresses reads when a host has already lost its old one.
import 'server-only';
import pMap from 'p-map';
import { asGuest } from '@/lib/cluster/installations/sessions/with-session';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { isGroupKey } from '@/lib/cluster/revisions/documents';
import { fileLocations } from '@/lib/cluster/revisions/file-locations';
import { readFiles } from '@/lib/cluster/revisions/read-files';
import type { CurrentDocument } from '@/lib/core/config/document';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { addressAfter } from '@/lib/core/topology/change-sites';
import { HOSTS_AT_ONCE } from '@/lib/runs/steps';
import { ASK_MS } from './findings';
import { checkAddress } from './site-hosts';

/** A host does not list an address that is mapped to it, but its nodes respond there. */
function respondsAt({ installations }: ResolvedCluster, hostId: string): Promise<boolean> {
  const nodes = installations.filter((each) => each.hostId === hostId).flatMap(nodesIn);
  return Promise.any(nodes.map((node) => asGuest(node, ASK_MS, async () => true))).catch(() => false);
}

/** Returns the addresses that these hosts no longer have. A host that cannot be asked is refused elsewhere. */
export async function lostAddresses(
  cluster: ResolvedCluster,
  hosts: ResolvedCluster['hosts'],
  change: NodeChange,
): Promise<string[]> {
  const ask = async ({ id, address }: (typeof hosts)[number]): Promise<string[]> => {
    if (!(await checkAddress(cluster.id, id, address).catch(() => undefined))?.isGone) return [];
    return addressAfter(change, address) === address && (await respondsAt(cluster, id)) ? [] : [address];
  };
  return (await pMap(hosts, ask, { concurrency: HOSTS_AT_ONCE })).flat();
}

/** Where no controller gave the group's files, takes a controller's copy on disk. Deck's own may lack later changes. */
export async function withCopiesOnDisk(
  { installations }: ResolvedCluster,
  documents: CurrentDocument[],
): Promise<CurrentDocument[]> {
  const unread = documents.flatMap(({ key, source }) => (source === 'stored' && isGroupKey(key) ? key : []));
  const copies = await readFiles(
    fileLocations(installations).filter(({ key }) => isGroupKey(key) && unread.includes(key)),
  );
  return documents.map((document) => {
    const { text } = copies.find((each) => each.key === document.key && each.text) ?? document;
    return { ...document, text: text ?? document.text };
  });
}
