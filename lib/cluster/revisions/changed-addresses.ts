import 'server-only';
import { clientNodes } from '@/lib/cluster/records/client-nodes';
import type { ConfigDocument } from '@/lib/core/config/document';
import { specFromFiles } from '@/lib/core/topology/parse';
import { db } from '@/lib/platform/db/client';
import { storedHeading } from '@/lib/runs/stored-plan';
import { revisionOf } from './store';

/** Reads the files alone, because the stored spec describes only the present. */
function addressesIn(documents: ConfigDocument[]): string {
  const controller = documents.find(({ kind }) => kind === 'controller.cfg')?.alias;
  const files = documents.map(({ alias, kind, text }) => [`${alias ?? controller}/${kind}`, text]);
  return clientNodes(specFromFiles(Object.fromEntries(files)).spec)
    .map(({ address, otherAddresses, https }) => [address, ...otherAddresses, https].join(' '))
    .sort()
    .join('\n');
}

/** Returns whether clients must use other addresses after a run that succeeded. Every change of them is a revision. */
export async function changedAddresses(runId: string): Promise<boolean> {
  const run = await db().run.findUniqueOrThrow({ where: { id: runId } });
  if (storedHeading(run).complete) return true;
  // The clients of a standalone server follow its data to this cluster.
  if ((await db().serverMove.count({ where: { restoreRunId: runId } })) > 0) return true;
  const applied = { clusterId: run.clusterId, status: 'applied' };
  const own = await db().configRevision.findMany({
    where: { ...applied, runId },
    orderBy: { number: 'asc' },
  });
  const [first] = own;
  const last = own.at(-1);
  if (!first || !last) return false;
  const before = await db().configRevision.findFirst({
    where: { ...applied, number: { lt: first.number } },
    orderBy: { number: 'desc' },
  });
  if (!before) return false;
  const { documents } = revisionOf(last);
  // A standalone server's file need not state its address, which is all that a setup run can change.
  if (last.kind === 'setup' && documents.some(({ kind }) => kind === 'dolphindb.cfg')) return true;
  return addressesIn(revisionOf(before).documents) !== addressesIn(documents);
}
