import 'server-only';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { environmentOf } from '@/lib/core/names/cluster-environment';
import { db } from '@/lib/platform/db/client';
import type { ChangeRequest } from '@/lib/platform/db/generated/client';
import type { RequestRef, RequestState, RequestSummary, RequestView } from './schemas';
import { openStates, partiesOf, reviewedOf } from './store';

const include = { cluster: { select: { name: true, environment: true } } } as const;

type Row = Omit<ChangeRequest, 'reviewed' | 'payloadSealed'> & {
  cluster: { name: string; environment: string | null };
};

function summaryOf(row: Row): RequestSummary {
  const { id, clusterId, operation, note, closedBy, comment, runId } = row;
  const { requester, approver, override } = partiesOf(row);
  return {
    id,
    clusterId,
    clusterName: row.cluster.name,
    environment: environmentOf(row.cluster.environment),
    operation,
    title: row.title as RequestSummary['title'],
    state: row.state as RequestState,
    note,
    requestedBy: requester.userName,
    requestedById: requester.userId ?? null,
    approvedBy: approver?.userName ?? null,
    approvedAt: row.approvedAt?.toISOString() ?? null,
    closedBy,
    comment,
    overrideReason: override?.reason ?? null,
    overriddenBy: override?.by.userName ?? null,
    overrideUntil: override?.until ? new Date(override.until).toISOString() : null,
    startAt: row.startAt?.toISOString() ?? null,
    expiresAt: row.expiresAt.toISOString(),
    createdAt: row.createdAt.toISOString(),
    endedAt: row.endedAt?.toISOString() ?? null,
    runId,
    error: hideSecrets(row.error) as RequestSummary['error'],
  };
}

interface RequestFilter {
  /** Absent: all clusters. */
  clusterIds?: string[] | undefined;
  state?: RequestState | RequestState[] | undefined;
  take: number;
  /** The id of the last request of the previous page. */
  after?: string | undefined;
}

/** Lists requests, newest first. */
export async function listRequests({
  clusterIds,
  state,
  take,
  after,
}: RequestFilter): Promise<RequestSummary[]> {
  const rows = await db().changeRequest.findMany({
    where: {
      ...(clusterIds && { clusterId: { in: clusterIds } }),
      ...(state && { state: { in: [state].flat() } }),
      // Its state may have changed, and `skip` would then drop another row.
      id: { not: after },
    },
    omit: { reviewed: true, payloadSealed: true },
    include,
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
    take,
    ...(after && { cursor: { id: after } }),
  });
  return rows.map(summaryOf);
}

/** Returns a request with the review that its requester saw. Viewers see no secrets. Throws NOT-FOUND. */
export async function getRequest({ clusterId, id }: RequestRef, reader: RoleName): Promise<RequestView> {
  const row = await db().changeRequest.findFirstOrThrow({ where: { id, clusterId }, include });
  const review = reviewedOf(row);
  return { ...summaryOf(row), review: hasRole(reader, 'operator') ? review : hideSecrets(review) };
}

export async function clusterOfRequest(id: string): Promise<string | undefined> {
  return (await db().changeRequest.findUnique({ where: { id }, select: { clusterId: true } }))?.clusterId;
}

export const countOpenRequests = (clusterId: string): Promise<number> =>
  db().changeRequest.count({ where: { clusterId, state: { in: openStates } } });
