import 'server-only';
import { hideSecrets } from '@/lib/core/config/secret-values';
import type { Tx } from '@/lib/platform/db/client';

/** Returns what a user has chosen for a draft, with names instead of ids and without secrets. */
export async function auditedDraft(tx: Tx, id: string): Promise<object> {
  const row = await tx.cluster.findUniqueOrThrow({
    where: { id },
    include: {
      package: { select: { fileName: true } },
      licence: { select: { fileName: true, sha256: true } },
      hosts: { select: { host: { select: { name: true } } }, orderBy: { position: 'asc' } },
    },
  });
  const { name, installDir, consoleUser, licence } = row;
  return {
    name,
    environment: row.environment ?? undefined,
    installDir,
    consoleUser,
    packageId: row.package?.fileName,
    // Most licence files have the same name.
    licenceId: licence && `${licence.fileName} (${licence.sha256.slice(0, 8)})`,
    hosts: row.hosts.map(({ host }) => host.name),
    spec: hideSecrets(row.spec),
  };
}
