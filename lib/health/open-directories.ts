// The fix that Health offers for directories that other Linux users can enter.
import 'server-only';
import pMap from 'p-map';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { closeCommand, openCommand, parsePermissions } from '@/lib/cluster/permissions/commands';
import { byInstallation, type Documents, type Installed } from '@/lib/cluster/permissions/places';
import { storedDocuments } from '@/lib/cluster/permissions/stored-documents';
import { nodesIn } from '@/lib/cluster/records/layout';
import { saveProbeNote } from '@/lib/cluster/records/probe-notes';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { HOSTS_AT_ONCE } from '@/lib/runs/steps';
import { reinspectPermissions } from './inspection/inspect';
import { STUCK_REMEDY } from './inspection/permissions';

interface Result {
  closed: string[];
  /** What is still open, or why Deck could not look. */
  left: string[];
}

async function closeInstallation(nodes: Installed, documents: Documents): Promise<Result> {
  const [{ hostId, address }] = nodes;
  const named = (paths: string[]): string[] => paths.map((path) => `${address}:${path}`);
  return withHost(hostId, async (conn) => {
    const ask = async (command: string) =>
      parsePermissions(
        (await conn.exec(command, { timeoutMs: CHECK_MS, label: 'close directories' })).stdout,
      );
    const { closed } = await ask(closeCommand(nodes, documents));
    const { open, stuck } = await ask(openCommand(nodes, documents));
    return { closed: named(closed), left: named([...open, ...stuck]) };
  }).catch((error: unknown) => ({ closed: [], left: [`${address}: ${toAppError(error).text.en}`] }));
}

/** Closes a cluster's directories, and those that it gets later. Throws DIRECTORIES-STILL-OPEN. */
export async function closeDirectories({ clusterId }: { clusterId: string }, actor: Actor): Promise<void> {
  const cluster = await resolveCluster(clusterId);
  const documents = await storedDocuments(cluster);
  const nodes = cluster.installations.filter(({ watchedOnly }) => !watchedOnly).flatMap(nodesIn);
  const results = await pMap(byInstallation(nodes), (own) => closeInstallation(own, documents), {
    concurrency: HOSTS_AT_ONCE,
  });
  const left = results.flatMap((each) => each.left);
  await db().$transaction(async (tx) => {
    await saveProbeNote(clusterId, 'closed', true, tx);
    await writeAudit(tx, actor, {
      action: 'cluster.close-directories',
      ...about('cluster', clusterId, cluster.name),
      ...(left.length > 0 && { outcome: 'failed' }),
      details: { paths: results.flatMap(({ closed }) => closed) },
    });
  });
  await reinspectPermissions(clusterId);
  if (left.length === 0) return;
  throw new AppError('DIRECTORIES-STILL-OPEN', {
    en: 'Deck could not close every directory of the cluster to other Linux users.',
    zh: 'Deck 未能禁止其他 Linux 用户访问该集群的全部目录。',
    seen: left.join('\n'),
    remedy: STUCK_REMEDY,
  });
}
