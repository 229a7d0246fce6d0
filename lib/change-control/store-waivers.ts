import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { type CheckName, waivableChecks } from '@/lib/core/findings/cannot-tell';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';

// Writes that change control has already allowed. Users' changes come through `changeSetting`.

interface Key {
  clusterId: string;
  check: CheckName;
  version: string;
}

async function auditObject(tx: Tx, id: string): Promise<ReturnType<typeof about>> {
  const { name } = await tx.cluster.findUniqueOrThrow({ where: { id }, select: { name: true } });
  return about('cluster', id, name);
}

export async function storeWaiver(tx: Tx, key: Key, actor: Actor): Promise<void> {
  if ((await tx.checkWaiver.count({ where: key })) > 0) return;
  const { clusterId, check, version } = key;
  const object = await auditObject(tx, clusterId);
  await tx.checkWaiver.create({ data: { ...key, createdBy: actor.userName } });
  const details = { check, version, givesUp: waivableChecks[check].givesUp };
  await writeAudit(tx, actor, { action: 'waiver.add', ...object, details });
}

/** Without a version it removes all, so that a rollback cannot bring one back into force. Throws NOT-FOUND. */
export async function removeWaivers(
  tx: Tx,
  { clusterId, check, version }: Omit<Key, 'version'> & { version?: string | undefined },
  actor: Actor,
): Promise<void> {
  const where = { clusterId, check, ...(version !== undefined && { version }) };
  const rows = await tx.checkWaiver.findMany({ where, orderBy: { createdAt: 'asc' } });
  if (rows.length === 0)
    throw new AppError('NOT-FOUND', {
      en: `This cluster has no such waiver of the check “${check}”.`,
      zh: `该集群没有“${check}”检查的这项豁免。`,
      remedy: {
        en: 'The cluster’s Compatibility page lists its waivers.',
        zh: '集群的“兼容性”页面列出了现有的豁免。',
        targets: ['GET /clusters/{clusterId}/waivers'],
      },
    });
  await tx.checkWaiver.deleteMany({ where });
  const details = { check, version: rows.map((row) => row.version) };
  await writeAudit(tx, actor, { action: 'waiver.revoke', ...(await auditObject(tx, clusterId)), details });
}
