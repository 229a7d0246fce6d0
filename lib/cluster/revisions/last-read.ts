import type { ConfigDocument } from '@/lib/core/config/document';
import { singleton } from '@/lib/core/singleton';
import type { StoredRevision } from './store';

type Revision = Pick<StoredRevision, 'id' | 'clusterId' | 'documents'>;

const byCluster = () =>
  singleton('config-last-read', () => new Map<string, { revisionId: string; documents: ConfigDocument[] }>());

/** Remembers the content last read from a cluster under a revision. */
export function rememberRead({ id, clusterId }: Revision, documents: ConfigDocument[]): void {
  byCluster().set(clusterId, { revisionId: id, documents });
}

/** Returns a revision's config files as last read from the cluster, or as stored. Contacts no host. */
export function lastRead({ id, clusterId, documents }: Revision): ConfigDocument[] {
  const found = byCluster().get(clusterId);
  if (found?.revisionId !== id) return documents;
  return [...new Map([...documents, ...found.documents].map((each) => [each.key, each])).values()];
}
