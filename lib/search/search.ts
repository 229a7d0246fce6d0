import 'server-only';
import { z } from 'zod';
import { type Access, visibleClusters } from '@/lib/core/access/access';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { visibleHosts } from '@/lib/inventory/hosts/visible';
import { statusOf } from '@/lib/monitoring/status/status';
import { db } from '@/lib/platform/db/client';
import { find } from './find';
import { renewTableList } from './table-lists';
import { MAX_QUERY_LENGTH, type SearchedCluster, type SearchResult } from './types';

export const SearchInput = z.object({
  q: z.string().trim().max(MAX_QUERY_LENGTH).default(''),
  /** The cluster whose page is open. Its matches come first. */
  current: z.string().max(100).optional(),
});

/** The live status is in memory, so the spec is read only before the first poll. */
async function nodesOf(id: string): Promise<SearchedCluster['nodes']> {
  const live = statusOf(id)?.nodes;
  if (live?.length) return live;
  const row = await db().cluster.findUnique({ where: { id }, select: { spec: true } });
  return ClusterSpec.safeParse(row?.spec).data?.nodes ?? [];
}

/** Searches everything that the user may see, in what Deck has stored. */
export async function search(
  { q, current }: z.infer<typeof SearchInput>,
  access: Access,
): Promise<SearchResult> {
  const rows = await db().cluster.findMany({
    where: { id: visibleClusters(access) },
    select: { id: true, name: true, deployedAt: true },
    orderBy: { name: 'asc' },
  });
  // Before the lists are read, so that a list that counts as fresh is the one searched.
  const states = rows
    .filter(({ deployedAt }) => q && deployedAt)
    .map(({ id, name }) => ({ name, state: renewTableList(id, id === current) }));
  const [lists, hosts] = await Promise.all([
    q ? db().knownDatabases.findMany({ where: { clusterId: visibleClusters(access) } }) : [],
    db().host.findMany({
      where: visibleHosts(access),
      select: { id: true, name: true, address: true },
      orderBy: { name: 'asc' },
    }),
  ]);
  const databases = new Map(
    lists.map((row) => [row.clusterId, row.databases as SearchedCluster['databases']]),
  );
  const clusters = await Promise.all(
    rows.map(async ({ id, name, deployedAt }) => ({
      id,
      name,
      deployed: deployedAt !== null,
      nodes: deployedAt ? await nodesOf(id) : [],
      databases: databases.get(id) ?? [],
    })),
  );
  return {
    ...find(q, { clusters, hosts }, access, current),
    isListing: states.some(({ state }) => state === 'listing'),
    unlisted: states.filter(({ state }) => state === 'failed').map(({ name }) => name),
  };
}
