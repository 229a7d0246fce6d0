import 'server-only';
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import {
  consoleAccount,
  hasPublishedPassword,
  notConfirmed,
  unconfirmed,
} from '@/lib/cluster/records/console-account';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { needsOwnAccount, type OwnAccounts, ownAccountsOf } from '@/lib/cluster/records/query-access';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { roleTooLow } from '@/lib/core/access/access';
import { changeLock } from '@/lib/core/access/change-lock';
import { forgetRejection } from '@/lib/core/access/login-guard';
import { env } from '@/lib/core/env';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { runsQueries } from '@/lib/core/topology/roles';
import type { SessionUser } from '@/lib/identity/auth/session';
import { whileSignedIn } from '@/lib/identity/auth/streams';
import { workingNodes } from '@/lib/monitoring/status/working-nodes';
import { failedWith } from '@/lib/platform/audit/failure';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { seal, unseal } from '@/lib/platform/secrets/seal';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { endShells } from '@/lib/protocols/dolphindb/shell';
import type { DdbCredentials } from '@/lib/protocols/dolphindb/with-leader';
import { countLogin } from './login-limit';

const CONNECT_MS = 10_000;

/** A Deck user in one browser session, with their role on the cluster. */
export type Requester = Pick<SessionUser, 'id' | 'sessionId' | 'name' | 'role'>;

/** A user's DolphinDB login. It exists in memory only, and only as long as their Deck session. */
interface OwnLogin {
  id: string;
  clusterId: string;
  user: string;
  sealed: string;
  /** Forgets the password and closes the shells that were opened with it. */
  end(by: string): Promise<void>;
}

const logins = () => singleton('own-dolphindb-logins', () => new Map<string, OwnLogin>());
const keyOf = (clusterId: string, { sessionId }: Requester) => `${sessionId} ${clusterId}`;

function remember(clusterId: string, { user, password }: DdbCredentials, requester: Requester): void {
  const id = randomUUID();
  const key = keyOf(clusterId, requester);
  const signedIn = whileSignedIn(requester);
  const expire = () => void end('Deck');
  const timer = setTimeout(expire, Math.min(env().DECK_SESSION_HOURS, 24) * 3_600_000).unref();
  async function end(by: string): Promise<void> {
    clearTimeout(timer);
    signedIn.removeEventListener('abort', expire);
    if (logins().get(key)?.id === id) logins().delete(key);
    await endShells(({ login }) => login === id, by);
  }
  signedIn.addEventListener('abort', expire);
  void logins().get(key)?.end(requester.name);
  logins().set(key, { id, clusterId, user, sealed: seal(password, `own-login:${id}`), end });
}

const loginRequired = () =>
  new AppError('QUERY-LOGIN', {
    en: 'To run queries on this cluster, you must log in with your own DolphinDB account.',
    zh: '该集群要求使用您自己的 DolphinDB 账户查询。',
    remedy: {
      en: 'Open or reload the Data → Query page, and log in there. If you have no account, ask a Deck administrator to add one on Data → Accounts.',
      zh: '请打开或刷新“数据 → 查询”页并登录。如果还没有账户，请联系 Deck 管理员在“数据 → 账户”页添加。',
    },
  });

const loginRejected = (user: string, { detail }: AppError) =>
  new AppError('QUERY-LOGIN-REJECTED', {
    en: `The cluster rejected the login of ${user}.`,
    zh: `集群拒绝了 ${user} 的登录。`,
    ...(detail.seen && { seen: detail.seen }),
    remedy: {
      en: 'Check the account and password, then log in again on the Data → Query page. Deck does not retry a rejected password.',
      zh: '请核对账户和密码，然后在“数据 → 查询”页重新登录。Deck 不会重试被拒绝的密码。',
    },
  });

/** A script can change its session in any way, so no other caller may get it. */
const openForScripts = (node: NodeArgs, account: DdbCredentials): Promise<DdbSession> =>
  openSignedIn(node, account, CONNECT_MS, { unshared: true });

/** Users' passwords go only to the addresses that are confirmed for the cluster. */
async function openAs(clusterId: string, node: NodeArgs, account: DdbCredentials): Promise<DdbSession> {
  const cluster = await db().cluster.findUniqueOrThrow({ where: { id: clusterId } });
  const unknown = unconfirmed(cluster, [{ host: node.address }]);
  if (unknown.length > 0) throw notConfirmed({ consoleUser: account.user }, unknown);
  return openForScripts(node, account).catch((error: unknown) => {
    throw isDdbError(error, 'DDB-AUTH') ? loginRejected(account.user, error) : error;
  });
}

/** The account with which a user runs scripts and reads rows. */
export interface QueryAccount {
  /** Set for the user's own account: the id of that login, and the account. */
  own?: DdbCredentials & { id: string };
  connect(node: NodeArgs): Promise<DdbSession>;
}

/** Returns Deck's account, or the user's own if the cluster requires that. Throws QUERY-LOGIN instead of falling back. */
export async function queryAccount(clusterId: string, requester: Requester): Promise<QueryAccount> {
  if (!(await needsOwnAccount(clusterId, requester.role)))
    return {
      connect: async (node) => openForScripts(node, await consoleAccount(clusterId, [node])),
    };
  const login = logins().get(keyOf(clusterId, requester));
  if (!login) throw loginRequired();
  const own = { id: login.id, user: login.user, password: unseal(login.sealed, `own-login:${login.id}`) };
  const connect = (node: NodeArgs) =>
    openAs(clusterId, node, own).catch((error: unknown) => {
      const isCurrent = logins().get(keyOf(clusterId, requester)) === login;
      if (isCurrent && toAppError(error).code === 'QUERY-LOGIN-REJECTED') void login.end('Deck');
      throw error;
    });
  return { own, connect };
}

/**
 * Throws CHANGE-LOCKED if the cluster blocks scripts under this account. With a user's own account, the database's
 * permissions decide. The account that Deck stores and the built-in `admin` belong to no one user.
 */
export async function requireScriptsAllowed(clusterId: string, ownUser: string | undefined): Promise<void> {
  const { consoleUser } = await db().cluster.findUniqueOrThrow({
    where: { id: clusterId },
    select: { consoleUser: true },
  });
  if (ownUser === undefined || ['admin', consoleUser.toLowerCase()].includes(ownUser.toLowerCase()))
    await changeLock()?.beforeChange(clusterId);
}

/** Throws QUERY-NO-NODE. */
export async function firstQueryNode(clusterId: string): Promise<NodeArgs> {
  const [node] = (await workingNodes(clusterId)).filter(runsQueries);
  if (!node) {
    throw new AppError('QUERY-NO-NODE', {
      en: 'No node that runs queries is up.',
      zh: '可执行查询的节点均未运行。',
      remedy: {
        en: 'Start one on the Overview tab.',
        zh: '请在“概览”页启动节点。',
      },
    });
  }
  return node;
}

export const OwnLoginInput = OfCluster.extend({
  user: z.string().trim().min(1).max(100),
  password: z.string().min(1).max(200),
});
export type OwnLoginInput = z.infer<typeof OwnLoginInput>;

/** Tries a user's DolphinDB account once, and keeps it for their Deck session. Throws QUERY-LOGIN-REJECTED, QUERY-LOGIN-LIMIT and QUERY-NO-NODE. */
export async function logIn(
  { clusterId, ...account }: OwnLoginInput,
  requester: Requester,
  actor: Actor,
): Promise<void> {
  const { name, consoleUser } = await db().cluster.findUniqueOrThrow({
    where: { id: clusterId },
    select: { name: true, consoleUser: true },
  });
  const { spec } = await resolveCluster(clusterId);
  const node = await firstQueryNode(clusterId);
  const details = { account: account.user };
  const record: AuditRecord = {
    action: 'cluster.query-login',
    ...about('cluster', clusterId, name),
    details,
  };
  await forgetRejection({
    kind: 'dolphindb',
    scope: clusterId,
    user: account.user,
    secret: account.password,
  });
  let uncount = () => {};
  try {
    uncount = countLogin({ id: clusterId, spec, consoleUser }, account.user);
    (await openAs(clusterId, node, account)).close();
    uncount();
  } catch (error) {
    if (toAppError(error).code !== 'QUERY-LOGIN-REJECTED') uncount();
    await writeAudit(db(), actor, failedWith(record, error));
    throw error;
  }
  await writeAudit(db(), actor, record);
  remember(clusterId, account, requester);
}

/** Forgets a user's DolphinDB password, and stops the scripts that run with it. */
export async function logOut(clusterId: string, requester: Requester, actor: Actor): Promise<void> {
  const login = logins().get(keyOf(clusterId, requester));
  if (!login) return;
  await login.end(requester.name);
  await writeAudit(db(), actor, {
    action: 'cluster.query-logout',
    ...about('cluster', clusterId, (await resolveCluster(clusterId)).name),
    details: { account: login.user },
  });
}

export interface QueryLoginState {
  /** This user needs their own account. */
  ownAccounts: boolean;
  /** The DolphinDB account that the user has logged in with. */
  user?: string | undefined;
}

/** Returns the login state for the Query page. */
export async function loginState(clusterId: string, requester: Requester): Promise<QueryLoginState> {
  return {
    ownAccounts: await needsOwnAccount(clusterId, requester.role),
    user: logins().get(keyOf(clusterId, requester))?.user,
  };
}

/** Returns whether change control blocks this user's scripts now. */
export async function areScriptsLocked(clusterId: string, requester: Requester): Promise<boolean> {
  const { ownAccounts, user } = await loginState(clusterId, requester);
  return requireScriptsAllowed(clusterId, ownAccounts ? user : undefined).then(
    () => false,
    (error: unknown) => toAppError(error).code === 'CHANGE-LOCKED',
  );
}

/** With own accounts, an operator who chose Deck's password could log in as the cluster's administrator. Throws AUTH-FORBIDDEN. */
export async function requireMayRenew(clusterId: string, { role }: Actor): Promise<void> {
  if (role === 'administrator' || !(await needsOwnAccount(clusterId, role))) return;
  if (!(await hasPublishedPassword(clusterId))) throw roleTooLow('administrator', role);
}

export const OwnAccountsInput = OfCluster.extend({
  on: z.boolean().describe('Everyone needs their own account.'),
  operators: z.boolean().optional().describe('With `on` false: operators need theirs. Default: false.'),
});
export type OwnAccountsInput = z.infer<typeof OwnAccountsInput>;

const strictness = ({ on, operators }: OwnAccounts): number => Number(on) + Number(operators);
const ACTIONS = [
  'cluster.own-accounts-off',
  'cluster.own-accounts-operators',
  'cluster.own-accounts-on',
] as const;

/** Changes the setting and ends the cluster's Query sessions. Only an administrator may loosen it. */
export async function setOwnAccounts(
  { clusterId, on, ...input }: OwnAccountsInput,
  actor: Actor,
): Promise<void> {
  const operators = on || input.operators === true;
  const wanted = strictness({ on, operators });
  const changed = await db().$transaction(async (tx) => {
    const saved = await ownAccountsOf(clusterId, tx);
    const before = strictness(saved);
    if (wanted < before && actor.role !== 'administrator') throw roleTooLow('administrator', actor.role);
    if (wanted === before) return false;
    const data = { ownAccounts: on, operatorAccounts: operators };
    const { name } = await tx.cluster.update({ where: { id: clusterId }, data });
    await writeAudit(tx, actor, {
      action: ACTIONS[wanted as 0 | 1 | 2],
      ...about('cluster', clusterId, name),
      change: { before: saved, after: { on, operators } },
    });
    return true;
  });
  if (!changed) return;
  const own = [...logins().values()].filter((login) => login.clusterId === clusterId);
  await Promise.all(own.map((login) => login.end(actor.userName)));
  await endShells(({ place }) => place.startsWith(`${clusterId} `), actor.userName);
}
