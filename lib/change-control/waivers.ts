// Lasting waivers of checks that cannot tell (ADR 087). The callers check the role.
import 'server-only';
import { z } from 'zod';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type CheckName, checkNames, waivableChecks } from '@/lib/core/findings/cannot-tell';
import { sameVersion } from '@/lib/core/lint/version';
import type { Text } from '@/lib/core/text';
import { refreshVersion } from '@/lib/operations/review/waivers';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { serverVersionOf } from '@/lib/runs/waivers';
import { changeSetting } from './setting-requests';

export const WaiveInput = z.object({ clusterId: z.string().max(100), check: z.enum(checkNames) });
export type WaiveInput = z.infer<typeof WaiveInput>;

export const RevokeInput = WaiveInput.extend({ version: z.string().max(200).optional() });
export type RevokeInput = z.infer<typeof RevokeInput>;

export interface WaiverView {
  check: CheckName;
  givesUp: Text;
  version: string;
  /** False while the cluster runs another version. */
  inForce: boolean;
  createdBy: string;
  createdAt: string;
}

export async function listWaivers(clusterId: string): Promise<WaiverView[]> {
  const rows = await db().checkWaiver.findMany({
    where: { clusterId, check: { in: checkNames } },
    orderBy: [{ createdAt: 'desc' }, { check: 'asc' }],
  });
  const current = rows.length > 0 ? await serverVersionOf(clusterId) : '';
  return rows.map(({ check, version, createdBy, createdAt }) => ({
    check: check as CheckName,
    givesUp: waivableChecks[check as CheckName].givesUp,
    version,
    inForce: sameVersion(version, current),
    createdBy,
    createdAt: createdAt.toISOString(),
  }));
}

/** Waives a check for the cluster's current server version. Throws CHANGE-REQUESTED. */
export async function waiveCheck(input: WaiveInput, actor: Actor): Promise<void> {
  // A draft may have no installations yet.
  await resolveCluster(input.clusterId).then(refreshVersion, () => undefined);
  await changeSetting({ kind: 'waiver', input }, actor);
}

/** Throws NOT-FOUND. */
export const revokeWaiver = (input: RevokeInput, actor: Actor): Promise<void> =>
  changeSetting({ kind: 'revoke-waiver', input }, actor);
