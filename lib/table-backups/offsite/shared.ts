import 'server-only';
import { z } from 'zod';
import { type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import type { RunPolicy } from '@/lib/runs/policy';
import { MINUTE } from '@/lib/runs/steps';
import type { StorageTarget } from '@/lib/table-backups/offsite-storage/targets';

/** A step's time without progress. Every request and command in it notices a stall much sooner. */
export const TRANSFER_MS = 7 * 24 * 60 * MINUTE;

export const inBackground: RunPolicy = {
  effect: 'none',
  resumeAfter: ['none', 'start-stop'],
};

/** `hostId` lets the run connect to a target on a host. */
export const TargetArgs = z.object({ id: z.string(), hostId: z.string().optional() });

export const targetArgs = ({
  id,
  location,
}: Pick<StorageTarget, 'id' | 'location'>): z.infer<typeof TargetArgs> =>
  location.kind === 'host' ? { id, hostId: location.hostId } : { id };

/** Audits what a step did in the name of the user who started its run, and returns that name. */
export async function auditStep(
  tx: Tx,
  { runId }: ActionContext,
  action: AuditRecord['action'],
  details: Record<string, string>,
): Promise<string> {
  const { requestedBy, requestedById, cluster } = await tx.run.findUniqueOrThrow({
    where: { id: runId },
    select: { requestedBy: true, requestedById: true, cluster: { select: { id: true, name: true } } },
  });
  const actor = { userName: requestedBy, ...(requestedById && { userId: requestedById }) };
  await writeAudit(tx, actor, {
    action,
    ...about('cluster', cluster.id, cluster.name),
    details: { ...details, runId },
  });
  return requestedBy;
}
