import 'server-only';
import { z } from 'zod';
import { probeNote, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { notVisible } from '@/lib/core/access/access';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { probeSoon } from './probes/rounds';

export const WriteProbeInput = OfCluster.extend({ enabled: z.boolean() });
export type WriteProbeInput = z.infer<typeof WriteProbeInput>;

export const isWriteProbeOn = async (clusterId: string): Promise<boolean> =>
  (await probeNote(clusterId, 'writes'))?.enabled ?? false;

export async function setWriteProbe({ clusterId, enabled }: WriteProbeInput, actor: Actor): Promise<void> {
  const wasOn = await isWriteProbeOn(clusterId);
  await db().$transaction(async (tx) => {
    const cluster = await tx.cluster.findUnique({ where: { id: clusterId }, select: { name: true } });
    if (!cluster) throw notVisible();
    if (enabled === wasOn) return;
    await saveProbeNote(clusterId, 'writes', { enabled }, tx);
    await writeAudit(tx, actor, {
      action: enabled ? 'cluster.write-probe-on' : 'cluster.write-probe-off',
      ...about('cluster', clusterId, cluster.name),
    });
  });
  if (enabled !== wasOn) probeSoon(clusterId);
}
