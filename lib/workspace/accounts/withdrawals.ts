// What was withdrawn through Deck. The audit log is the record: it is never pruned, outlasts a cluster, and survives a restore of Deck.
import 'server-only';
import { db } from '@/lib/platform/db/client';
import type { AccessChange } from './access-changes';
import { disabledRecords } from './disabled-record';

/** `enabled` is a password that Deck found someone else had set. */
const KINDS = ['create', 'delete', 'disable', 'password', 'enabled'] as const;
const ACTIONS = [
  ...[...KINDS, 'tokens', 'right', 'old-password'].map((kind) => `account.${kind}`),
  ...['create', 'members', 'delete'].map((kind) => `group.${kind}`),
];

interface Change {
  kind: (typeof KINDS)[number];
  at: Date;
}

export interface History {
  /** By account, oldest first. */
  changes: Map<string, Change[]>;
  /** The ids of revoked tokens, with their users. */
  tokens: Map<string, string>;
  /** The changes of permissions and memberships, oldest first. */
  access: AccessChange[];
  /** When Deck last replaced a password that a restore had brought back, by account. */
  replaced: Map<string, Date>;
}

interface Details extends Partial<Pick<AccessChange, 'account' | 'how' | 'right' | 'object'>> {
  code?: string;
  revokedTokens?: string[];
  isAdmin?: boolean;
  groups?: string[];
  /** A new account's permissions, each as `RIGHT object`. */
  granted?: string[];
  members?: string[];
  /** Earlier releases recorded only the members that remained. */
  removed?: string[];
}

/** Returns what a successful entry gave and took. */
function accessIn(action: string, name: string, details: Details): Omit<AccessChange, 'at'>[] {
  const { how, right, object, isAdmin, groups = [], granted = [], members = [], removed = ['*'] } = details;
  const change =
    (how: AccessChange['how']) =>
    (account: string, right: string, object = '*') => ({ account, right, object, how });
  const give = change('grant');
  const take = change('revoke');
  const joined = members.map((member) => give(member, 'MEMBER', name));
  switch (action) {
    case 'account.right':
      return how && right ? [change(how)(name, right, object)] : [];
    case 'account.create':
      return [
        ...(isAdmin ? [give(name, 'ADMIN')] : []),
        ...groups.map((group) => give(name, 'MEMBER', group)),
        ...granted.map((line) => give(name, line.replace(/ .*/s, ''), line.replace(/^\S+ /, ''))),
      ];
    case 'account.delete':
      return [take(name, '*')];
    case 'group.create':
      return [give(name, 'GROUP'), ...joined];
    case 'group.members':
      return [...removed.map((member) => take(member, 'MEMBER', name)), ...joined];
    case 'group.delete':
      return [take(name, '*'), take('*', 'MEMBER', name)];
    default:
      return [];
  }
}

/** Whether Deck has ever changed the accounts of any cluster. */
export const hasHistory = async (): Promise<boolean> =>
  (await db().auditEntry.findFirst({ where: { action: { in: ACTIONS } }, select: { id: true } })) !== null;

export async function historyOf(clusterId: string): Promise<History> {
  const entries = await db().auditEntry.findMany({
    where: { objectId: clusterId, action: { in: ACTIONS } },
    select: { action: true, at: true, outcome: true, details: true },
    // Entries that a restore of Deck has kept may be out of order.
    orderBy: [{ at: 'asc' }, { id: 'asc' }],
  });
  const history: History = { changes: new Map(), tokens: new Map(), access: [], replaced: new Map() };
  const { changes, tokens, access, replaced } = history;
  const add = (name: string, change: Change): unknown =>
    changes.set(name, [...(changes.get(name) ?? []), change]);
  for (const { action, at, outcome, ...entry } of entries) {
    const details = Object(entry.details) as Details;
    const { account, code, revokedTokens } = details;
    if (!account) continue;
    for (const id of revokedTokens ?? []) tokens.set(id, account);
    const kind = KINDS.find((each) => action === `account.${each}`);
    // A change that failed halfway has a code.
    if (kind && (outcome === 'ok' || code)) add(account, { kind, at });
    if (outcome !== 'ok') continue;
    if (action === 'account.old-password') replaced.set(account, at);
    access.push(...accessIn(action, account, details).map((each) => ({ ...each, at: at.getTime() })));
  }
  // A disabling that was cut off has no entry.
  if (await db().cluster.count({ where: { id: clusterId } }))
    for (const [name, { state }] of await disabledRecords(clusterId))
      if (state === 'partial' || (state && !changes.has(name)))
        add(name, { kind: 'disable', at: new Date() });
  return history;
}

/** A move's review advises deleting a user on the target, in order to get the old server's. */
export const isMove = async (clusterId: string, targetId: string): Promise<boolean> =>
  (await db().serverMove.count({ where: { clusterId, targetId } })) > 0;

/**
 * Returns the changes of permissions and memberships that a copy does not know of: those made since it was taken, on
 * its own cluster and on the one that it goes to. It knows of none on the objects in `newTo`, however old they are.
 */
export async function accessSince(
  clusterId: string,
  { origin = clusterId, takenAt, newTo = [] }: { origin?: string; takenAt?: Date; newTo?: string[] },
): Promise<AccessChange[]> {
  const isNewer = ({ at }: AccessChange): boolean => at > (takenAt?.getTime() ?? 0);
  const own = (await historyOf(clusterId)).access.filter(
    (each) => isNewer(each) || newTo.includes(each.object),
  );
  if (origin === clusterId) return own;
  const here = (await isMove(origin, clusterId))
    ? own.filter(({ account, right }) => account !== '*' && right !== '*')
    : own;
  return [...(await historyOf(origin)).access.filter(isNewer), ...here].sort((a, b) => a.at - b.at);
}

/** A copy of the accounts that a run puts in force. */
export interface Copy {
  /** Absent if unknown, so that any change may be newer. */
  takenAt?: Date | undefined;
  /** It comes from `backupSettings`, which is not known to keep locks. */
  isExport?: boolean;
  /** It leaves existing accounts as they are. */
  onlyAdds?: boolean;
  /** The cluster's users just before. Absent if they could not be listed. */
  before?: string[] | undefined;
}

export interface Undone {
  name: string;
  /** What the copy does not know about the account. */
  state: 'disabled' | 'deleted' | 'recreated' | 'new password';
  /** It was disabled or got a new password after the copy was taken. */
  hadPasswordChange: boolean;
  /** It was created after the copy was taken, so the copy should lack it. */
  isNewer: boolean;
  /** The copy's time is unknown, so its password may be the current one. */
  isGuess?: boolean;
}

export const isWithdrawn = ({ state }: Undone): boolean => state === 'disabled' || state === 'deleted';

/** Returns the accounts whose latest change a copy undoes, if it holds them. Pure. */
export function undoneBy(
  { takenAt, isExport, onlyAdds, before }: Copy,
  { changes }: Pick<History, 'changes'>,
): Undone[] {
  return [...changes].flatMap(([name, all]): Undone[] => {
    const existed = before?.includes(name);
    if (onlyAdds && existed) return [];
    const since = all.flatMap(({ kind, at }) => (!takenAt || at > takenAt ? kind : []));
    const hadPasswordChange = since.includes('password') || since.includes('disable');
    const as = (state: Undone['state']): Undone[] => [
      {
        name,
        state,
        hadPasswordChange,
        isNewer: takenAt !== undefined && since[0] === 'create',
        isGuess: !takenAt,
      },
    ];
    const last = all.at(-1)?.kind;
    if (last === 'disable') return isExport || since.length > 0 ? as('disabled') : [];
    // One that exists after its deletion was recreated outside Deck.
    if (since.includes('delete')) return as(last === 'delete' && !existed ? 'deleted' : 'recreated');
    return hadPasswordChange ? as('new password') : [];
  });
}
