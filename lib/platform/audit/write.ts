import 'server-only';
import type { Access } from '@/lib/core/access/access';
import type { RoleName } from '@/lib/core/access/roles';
import { differences, isSecretMark } from '@/lib/core/changes/differences';
import type { Tx } from '@/lib/platform/db/client';
import type { AuditAction } from './sentences';

export interface Actor {
  /** Identifies the person. For an API token, this is its owner. */
  userId?: string;
  /** For display only. It also names the API token, if one was used. */
  userName: string;
  token?: { id: string; name: string };
  /** Absent when Deck acts on its own, which grants no permissions. */
  role?: RoleName;
  /** Roles on all clusters. `role` is the one on the cluster that the request is about. */
  access?: Access;
  address?: string;
  /** Why the user makes this change, or a ticket number. Every entry of the change has it. */
  note?: string;
  /** The change request that this belongs to. `comment` is what its decider wrote. Every entry of the change has these. */
  ofRequest?: { requester: string; approver?: string | undefined; comment?: string | undefined };
  /** The outcomes that this request has recorded, so that a refusal gets only one entry. */
  outcomes?: Set<string>;
}

/** Deck itself, when it acts on a schedule. */
export const scheduleActor: Actor = { userName: 'schedule' };

export interface AuditRecord {
  action: AuditAction;
  objectType?: string;
  objectId?: string;
  objectName?: string;
  /** `begun`: the outcome has not been recorded yet. */
  outcome?: 'ok' | 'refused' | 'failed' | 'begun';
  /** Never a secret. */
  details?: Record<string, unknown>;
  /** The object before and after the change, without secrets. The fields that differ are stored as `changes`. */
  change?: { before: unknown; after: unknown };
}

/** Returns the fields of an audit entry that identify its object. */
export const about = (objectType: string, objectId: string, objectName?: string) => ({
  objectType,
  objectId,
  objectName,
});

/** Adds an audit row in the caller's transaction, so that it is stored atomically with the change. Returns its id. */
export async function writeAudit(
  tx: Pick<Tx, 'auditEntry'>,
  actor: Actor,
  record: AuditRecord,
): Promise<number> {
  const changes =
    record.change &&
    differences(record.change.before, record.change.after).filter((each) => !isSecretMark(each));
  const details = {
    ...actor.ofRequest,
    ...record.details,
    ...(actor.note && { note: actor.note }),
    ...(changes?.length && { changes }),
  };
  const { id } = await tx.auditEntry.create({
    data: {
      userId: actor.userId ?? null,
      userName: actor.userName,
      address: actor.address ?? null,
      action: record.action,
      objectType: record.objectType ?? null,
      objectId: record.objectId ?? null,
      objectName: record.objectName ?? null,
      outcome: record.outcome ?? 'ok',
      ...((record.details || Object.keys(details).length > 0) && {
        details: JSON.parse(JSON.stringify(details)),
      }),
    },
  });
  actor.outcomes?.add(record.outcome ?? 'ok');
  return id;
}
