import 'server-only';
import { requireFeature } from '@/lib/cluster/compatibility/check';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { changeLock } from '@/lib/core/access/change-lock';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { failedWith } from '@/lib/platform/audit/failure';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { serverHolder } from '@/lib/protocols/dolphindb/accounts';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { type DisabledRecord, writeRecord } from './disabled-record';
import { type AccountRef, BUILT_IN } from './types';

/** The options of a call about accounts. */
export const ASK = { timeoutMs: 10_000 };

export const NO_RECORD = { state: undefined, lock: undefined };

interface Change extends AccountRef {
  /** For the audit entry. They are read when the work has ended, so the work can add what it did. */
  details?: Record<string, unknown>;
  /** Stored with the audit entry if the change succeeds. */
  record?: DisabledRecord;
}

/** Gives the audit entry the values before and after a change. */
export type Changed = (before: unknown, after: unknown) => void;

/** Rejects changes to the account that Deck uses, because Deck could lock itself out. */
export function requireOther(names: string[], own: string): void {
  if (!names.includes(own)) return;
  throw new AppError('ACCOUNT-OWN', {
    en: `Deck signs in to the cluster as ${own}. This change would affect that account.`,
    zh: `Deck 使用 ${own} 登录该集群。此修改会影响该账户。`,
    remedy: {
      en: 'Switch Deck to a different DolphinDB account before you change this account or restrict one of its groups. To switch, edit “Account that Deck uses” on the Data → Accounts page.',
      zh: '如需修改该账户或限制其所在的用户组，请先在“数据 → 账户”页的“Deck 使用的账户”中改用其他账户。',
      targets: ['page accounts'],
    },
  });
}

/** Like `onClusterLeader`, but throws ACCOUNT-OWN for Deck's account. */
export function onAccount<T>(
  { clusterId, name }: AccountRef,
  work: (session: DdbSession, own: string) => Promise<T>,
): Promise<T> {
  return onClusterLeader(clusterId, (session, own) => {
    requireOther([name], own);
    return work(session, own);
  });
}

/** Works on the leader, unless an account or group has the name. Permissions name both alike. */
export const ifFree = (
  { clusterId, name }: AccountRef,
  work: (session: DdbSession, own: string) => Promise<void>,
): Promise<void> =>
  onClusterLeader(clusterId, async (session, own) => {
    if (name !== own && !BUILT_IN.has(name) && !(await serverHolder(session, name, ASK)))
      return work(session, own);
    const taken = {
      en: `The cluster already has an account or group named ${name}.`,
      zh: `集群中已有名为 ${name} 的账户或用户组。`,
    };
    const remedy = { en: 'Choose another name.', zh: '请换一个名称。' };
    throw new AppError('ACCOUNT-NAME-TAKEN', { ...taken, remedy, fields: { name: taken } });
  });

/** Makes a change, and audits it whether it succeeds or fails. Changes to one account take turns. */
export function audited<T>(
  action: AuditRecord['action'],
  { clusterId, name, details, record }: Change,
  actor: Actor,
  work: (changed: Changed) => Promise<T>,
): Promise<T> {
  return singleton('account-turns', keyedMutex)(`${clusterId} ${name}`, async () => {
    const cluster = await resolveCluster(clusterId);
    let change: AuditRecord['change'];
    const entry = (): AuditRecord => ({
      action,
      ...about('cluster', clusterId, cluster.name),
      details: { account: name, ...details },
      change,
    });
    let result: T;
    try {
      await changeLock()?.beforeChange(clusterId);
      await requireFeature(clusterId, 'changeAccounts');
      result = await work((before, after) => {
        change = { before, after };
      });
    } catch (error) {
      // A part of it may have been done.
      announce(['accounts'], [clusterId]);
      await writeAudit(db(), actor, failedWith(entry(), error));
      throw error;
    }
    await db().$transaction(async (tx) => {
      await writeAudit(tx, actor, entry());
      if (record) await writeRecord(tx, { clusterId, name }, record);
    });
    return result;
  });
}

/** An audited change in one session on the leader. */
export function change(
  action: AuditRecord['action'],
  what: Change,
  actor: Actor,
  work: (session: DdbSession, own: string, changed: Changed) => Promise<void>,
): Promise<void> {
  return audited(action, what, actor, (changed) =>
    onAccount(what, (session, own) => work(session, own, changed)),
  );
}
