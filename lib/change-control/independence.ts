import 'server-only';
import type { Difference } from '@/lib/core/changes/differences';
import { AppError } from '@/lib/core/errors/errors';
import { providerActor } from '@/lib/identity/sign-in/identities';
import { limitsOf } from '@/lib/identity/sign-in/limits';
import type { ProviderId } from '@/lib/identity/sign-in/schemas';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { AuditEntry } from '@/lib/platform/db/generated/client';

const WINDOW_MS = 24 * 3_600_000;

interface Details {
  passwordChanged?: boolean;
  disabled?: boolean;
  role?: string;
  promoted?: boolean;
  changed?: string[];
  approval?: boolean;
  before?: { approval?: boolean };
  changes?: Difference[];
}

const detailsOf = ({ details }: AuditEntry) => (details ?? {}) as Details;

/** Returns whether the entry's author could then act as the user that it is about, or gave that user their power. */
function givesControl(entry: AuditEntry): boolean {
  if (entry.action !== 'user.update') return ['user.create', 'two-factor.reset'].includes(entry.action);
  const { passwordChanged, disabled, role, promoted } = detailsOf(entry);
  // Older entries do not say in which direction a role changed.
  return passwordChanged === true || disabled === false || (promoted ?? role !== undefined);
}

/** Returns whether a sign-in setting has no say in who a person is. */
const keepsIdentities = (key: string) => key === 'mappings' || key in limitsOf(undefined);

/** Replays entries in order. Returns a function that lists a user and everyone who may control that user's account. */
function replay(entries: AuditEntry[], users: { id: string; source: string }[]): (id: string) => string[] {
  const controlledBy = new Map<string, string[]>();
  const controllers = (id: string) => [id, ...(controlledBy.get(id) ?? [])];
  const add = (id: string, by: string) =>
    controlledBy.set(id, [...new Set([...(controlledBy.get(id) ?? []), ...controllers(by)])]);
  /** Deck creates and promotes a provider's users in the provider's name. */
  const providers = new Set<string>();
  for (const entry of entries) {
    const { action, objectId, userId, userName } = entry;
    if (!objectId) continue;
    if (action === 'sign-in.save' && userId) {
      const provider = providerActor(objectId as ProviderId).userName;
      providers.add(provider);
      add(provider, userId);
      // With another server or another attribute, anyone could sign in as any of its users.
      if (detailsOf(entry).changed?.some((key) => !keepsIdentities(key)))
        for (const { id, source } of users) if (source === objectId) add(id, userId);
    } else if (givesControl(entry) && (userId || providers.has(userName))) add(objectId, userId ?? userName);
  }
  return (id) => controllers(id).filter((each) => !providers.has(each));
}

function turnsApprovalOn(entry: AuditEntry): boolean {
  if (entry.action !== 'change.rules') return false;
  const { changes, approval, before } = detailsOf(entry);
  // Older entries hold all the settings instead of the changes.
  return (
    changes?.some(({ field, after }) => field[0] === 'approval' && after) ??
    Boolean(approval && !before?.approval)
  );
}

const dependent = (name: string) =>
  new AppError('CHANGE-APPROVER-DEPENDENT', {
    en: `You do not count as a second user for this request. In the last 24 hours, ${name} created, enabled or promoted your account or the requester’s, or changed how it signs in.`,
    zh: `您不能作为该申请的第二位用户：过去 24 小时内，${name} 创建、启用或提升过您或申请人的账户，或修改过其登录方式。`,
    remedy: {
      en: 'Ask another operator of this cluster to approve the request, or wait until 24 hours have passed.',
      zh: '请联系该集群的其他操作员审批，或等满 24 小时后再审批。',
    },
  });

/** Returns CHANGE-APPROVER-DEPENDENT if one person may be behind both accounts, judging by the last 24 hours of the audit log. */
export async function dependenceOf(
  clusterId: string,
  requester: Actor,
  approver: Actor,
): Promise<AppError | undefined> {
  const entries = await db().auditEntry.findMany({
    where: {
      at: { gt: new Date(Date.now() - WINDOW_MS) },
      outcome: 'ok',
      OR: [
        { action: { in: ['user.create', 'user.update', 'two-factor.reset', 'sign-in.save'] } },
        { action: 'change.rules', objectId: clusterId },
      ],
    },
    orderBy: { id: 'asc' },
  });
  const users = await db().user.findMany({
    select: { id: true, source: true, username: true, name: true },
    orderBy: { id: 'asc' },
  });
  // An actor's name may be that of a token.
  const blame = ({ userId, userName }: Actor | AuditEntry): AppError => {
    const user = users.find(({ id }) => id === userId);
    return dependent(user?.username ?? user?.name ?? userName);
  };
  const requesterId = requester.userId ?? '';
  const approverId = approver.userId ?? '';
  if (replay(entries, users)(approverId).includes(requesterId)) return blame(requester);
  // One person may also be behind the requester. Setting up a team before turning approval on does not count here.
  const controllers = replay(entries.slice(entries.findLastIndex(turnsApprovalOn) + 1), users);
  const shared = controllers(requesterId).find((id) => controllers(approverId).includes(id));
  const entry = shared && entries.findLast(({ userId }) => userId === shared);
  return entry ? blame(entry) : undefined;
}
