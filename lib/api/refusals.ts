import 'server-only';
import { onRequest } from '@/lib/change-control/request-actor';
import { isNotVisible } from '@/lib/core/access/access';
import { isAppError, isUnexpected } from '@/lib/core/errors/errors';
import { publicError } from '@/lib/core/http/http';
import { logger } from '@/lib/core/logger';
import { clusterOf } from '@/lib/identity/auth/scope';
import { auditDenied, whyRefused } from '@/lib/platform/audit/denied';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { storedHeading } from '@/lib/runs/stored-plan';
import { catalogOf } from './names/resolve';
import { type AnyRequest, type Caller, pathFields } from './request';

/** The codes that deny a user something, as opposed to reporting a mistake, a conflict or a fault. */
const DENIED = [
  'AUTH-FORBIDDEN',
  'ACCESS-PATH',
  'ACCESS-SHELL',
  'ACCESS-TOKEN-LIMIT',
  'CHANGE-LOCKED',
  'CHANGE-CONTROLLED',
  'CHANGE-NOT-REQUESTER',
  'CHANGE-OVERRIDE-FORBIDDEN',
];

interface Attempt {
  request: AnyRequest;
  actor: Caller;
  source: string | undefined;
  /** The user's role was checked, and is enough. */
  isAdmitted: boolean;
  /** Not validated, and may hold secrets. Only fields that name an object are stored. */
  fields: Record<string, unknown>;
}

const short = (value: unknown): string | undefined =>
  typeof value === 'string' ? value.slice(0, 200) : undefined;

/** Returns the name of what a request is about, other than its cluster. */
async function objectOf({ fields, actor: { access } }: Attempt, field: string): Promise<string | undefined> {
  const stored = (await catalogOf(field)?.list({ access }))?.find(({ id }) => id === fields[field]);
  const named =
    stored?.name ??
    fields.name ??
    fields.username ??
    fields.fix ??
    fields.check ??
    fields.number ??
    fields.alias;
  return short(typeof named === 'number' ? String(named) : named);
}

async function runTitle(id: unknown, clusterId: string): Promise<unknown> {
  const run = typeof id === 'string' && (await db().run.findFirst({ where: { id, clusterId } }));
  return run ? storedHeading(run).title : undefined;
}

/** Returns what an attempt is about, and its user as a party to the change request that it decides, if any. */
async function recordOf(attempt: Attempt): Promise<Omit<AuditRecord, 'action'> & { by: Actor }> {
  const { request, fields, actor } = attempt;
  const id = (await clusterOf(fields)) ?? (await clusterOf(fields.input));
  const cluster = id && (await db().cluster.findUnique({ where: { id }, select: { name: true } }));
  const decided =
    cluster && typeof fields.requestId === 'string'
      ? await db().changeRequest.findFirst({ where: { id: fields.requestId, clusterId: id } })
      : null;
  const title = cluster ? (decided?.title ?? (await runTitle(fields.runId, id))) : undefined;
  const field = pathFields(request).findLast((each) => each !== 'clusterId') ?? '';
  const object = (await objectOf(attempt, field)) ?? (title ? undefined : short(fields[field]));
  const kind = short(fields.kind) ?? request.operation;
  return {
    by: decided ? onRequest(decided, actor) : actor,
    ...(cluster ? about('cluster', id, cluster.name) : { objectName: object }),
    details: { title, kind: field === 'kind' ? undefined : kind, object },
  };
}

/** Audits a change that ended in an error, unless its handler has done so with more detail. Never throws. */
export async function auditRefusal(error: unknown, attempt: Attempt): Promise<void> {
  const { request, actor, source, isAdmitted } = attempt;
  const isDenial = isAppError(error) && (DENIED.includes(error.code) || isNotVisible(error));
  const action = isDenial ? 'access.denied' : request.audit;
  if (!action || actor.outcomes?.has('refused') || actor.outcomes?.has('failed')) return;
  try {
    const { code, text, fields, requestId } = publicError(error);
    // The change waits for approval, and has its own entry.
    if (requestId) return;
    const { by, details, ...object } = await recordOf(attempt);
    const why = code === 'INVALID' && fields ? { invalid: Object.keys(fields).slice(0, 20).map(short) } : {};
    const denial = isDenial && { attempted: request.audit ?? request.reviews, request: short(source) };
    const record = {
      action,
      ...object,
      details: { ...denial, ...details, ...whyRefused({ code, text }), ...why },
    };
    // Users without the role must not be able to fill the log.
    if (isDenial || !isAdmitted) await auditDenied(by, record);
    else await writeAudit(db(), by, { ...record, outcome: isUnexpected(code) ? 'failed' : 'refused' });
  } catch (thrown) {
    logger().warn({ err: thrown }, 'could not audit a refused request');
  }
}
