// This finishes a run that change control has admitted, so no lock on direct changes applies.
import 'server-only';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { madePassword, passwordRules } from '@/lib/cluster/records/password';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError, findingOf, refusalOf, toAppError } from '@/lib/core/errors/errors';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { accessTokens } from '@/lib/protocols/dolphindb/access-tokens';
import { resetServerPassword } from '@/lib/protocols/dolphindb/accounts';
import { userList } from '@/lib/protocols/dolphindb/new-controllers';
import type { ActionContext } from '@/lib/runs/action';
import { type AccessChange, lineOf, mayTake } from './access-changes';
import { ASK } from './change';
import { correct, dueCorrections } from './correct-access';
import { disable } from './disable';
import { saveRecord } from './disabled-record';
import type { Returning } from './older-copies';
import { revokeTokens } from './revoke-tokens';
import { type History, isWithdrawn, type Undone } from './withdrawals';

const MAX_NAMES = 20;

type Context = Pick<ActionContext, 'clusterId' | 'log'>;

const REPLACED = 'needs a new password';

/** An account, token or permission that may work again, or an account whose password Deck has replaced. */
export interface Open {
  name: string;
  why: string;
  /** Another attempt would change nothing. */
  isFinal?: boolean;
}

/** Returns the code of the error, if the work fails. */
async function attempt(
  { clusterId }: Context,
  action: `account.${'disable' | 'tokens' | 'old-password' | 'withdraw'}`,
  details: Record<string, unknown>,
  work: () => Promise<unknown>,
): Promise<string | undefined> {
  const code = await work().then(
    () => undefined,
    (error: unknown) => toAppError(error).code,
  );
  const cluster = about('cluster', clusterId, (await resolveCluster(clusterId)).name);
  await writeAudit(
    db(),
    { userName: 'system' },
    { action, ...cluster, details, outcome: code ? 'failed' : 'ok' },
  );
  return code;
}

async function disableAgain(ctx: Context, name: string): Promise<Open[]> {
  const account = { clusterId: ctx.clusterId, name };
  const details = { account: name };
  const code = await attempt(ctx, 'account.disable', details, () => disable(account, details));
  await saveRecord(account, { state: code ? 'partial' : 'disabled' });
  if (code) return [{ name, why: `not disabled (${code})` }];
  ctx.log({ en: `disabled the account ${name} again`, zh: `已再次停用账户 ${name}` });
  return [];
}

/** The account stays enabled, with its tokens and permissions. Deck does not keep the newer password. */
async function replacePassword(ctx: Context, name: string): Promise<Open> {
  const password = madePassword(passwordRules((await resolveCluster(ctx.clusterId)).spec));
  const code = await attempt(ctx, 'account.old-password', { account: name }, () =>
    onClusterLeader(ctx.clusterId, (session) => resetServerPassword(session, name, password)),
  );
  if (code) return { name, why: `old password (${code})` };
  ctx.log({ en: `replaced the old password of ${name}`, zh: `已更换 ${name} 的旧密码` });
  return { name, why: REPLACED, isFinal: true };
}

async function settleAccounts(ctx: Context, accounts: Undone[]): Promise<Open[]> {
  if (accounts.length === 0) return [];
  const found = await onClusterLeader(ctx.clusterId, async (session, own) => ({
    // Without these, nobody might get back in.
    spared: ['admin', own],
    users: await userList(session),
  })).catch(toAppError);
  const open: Open[] = [];
  for (const each of accounts) {
    const { name } = each;
    const account = { clusterId: ctx.clusterId, name };
    if (!('users' in found)) {
      open.push({ name, why: `${isWithdrawn(each) ? 'not disabled' : 'old password'} (${found.code})` });
      if (each.state === 'disabled') await saveRecord(account, { state: 'partial' });
    } else if (found.spared.includes(name)) {
      open.push({ name, why: 'old password', isFinal: true });
      await saveRecord(account, { state: undefined });
    } else if (!found.users.includes(name)) continue;
    else if (isWithdrawn(each)) open.push(...(await disableAgain(ctx, name)));
    else if (each.isGuess) open.push({ name, why: 'old password', isFinal: true });
    else open.push(await replacePassword(ctx, name));
  }
  return open;
}

/** The changes that `correct` does not read back itself. DB_OWNER outlasts a deleted user who still owns a database. */
const READ_BACK = ['MEMBER', 'GROUP', 'ADMIN', 'DB_OWNER'];

async function settleAccess(ctx: Context, changes: AccessChange[]): Promise<Open[]> {
  const { clusterId } = ctx;
  const taking = changes.filter(mayTake);
  if (taking.length === 0) return [];
  const readDue = () =>
    onClusterLeader(clusterId, async (session, own) =>
      (await dueCorrections(session, changes)).filter(
        ({ account }) => account !== own && account !== 'admin',
      ),
    );
  const open: Open[] = [];
  try {
    const due = await readDue();
    for (const each of due) {
      const { account, how, right, object } = each;
      const code = await attempt(ctx, 'account.withdraw', { account, how, right, object }, () =>
        onClusterLeader(clusterId, (session, own) => correct(session, { clusterId, own }, each)),
      );
      if (!code) ctx.log(lineOf(each), 'out');
      // An object that is newer than the copy is gone.
      else if (code !== 'ACCOUNT-RIGHT-OBJECT')
        open.push({ name: account, why: `${lineOf(each)} (${code})`, isFinal: code === 'ACCOUNT-OWN' });
    }
    const left = open.length === 0 && due.length > 0 ? await readDue() : [];
    for (const each of left.filter(({ right }) => READ_BACK.includes(right)))
      open.push({ name: each.account, why: `${lineOf(each)} (no effect)` });
    return open;
  } catch (error) {
    const why = `permissions not checked (${toAppError(error).code})`;
    return taking.map(({ account, object }) => ({ name: account === '*' ? object : account, why }));
  }
}

async function settleTokens(ctx: Context, tokens: History['tokens']): Promise<Open[]> {
  if (tokens.size === 0) return [];
  const left = (id: string, code: string): Open => ({
    name: `${tokens.get(id)} (${id})`,
    why: `token not revoked (${code})`,
  });
  const listed = await onClusterLeader(ctx.clusterId, (session) =>
    accessTokens(session, undefined, ASK),
  ).catch(toAppError);
  if (!Array.isArray(listed)) return [...tokens.keys()].map((id) => left(id, listed.code));
  const open: Open[] = [];
  for (const { id, user } of listed.filter(({ id, usable }) => usable && tokens.has(id))) {
    const code = await attempt(ctx, 'account.tokens', { account: user, revokedTokens: [id] }, () =>
      onClusterLeader(ctx.clusterId, (session) => revokeTokens(session, user, new Set(), id)),
    );
    if (code) open.push(left(id, code));
    else ctx.log({ en: `revoked the token ${id} of ${user} again`, zh: `已再次撤销 ${user} 的令牌 ${id}` });
  }
  return open;
}

/** Takes away what a copy has brought back of the withdrawn access, and reads it back. Returns what the user must know. */
export async function withdrawAgain(ctx: Context, { accounts, tokens, access }: Returning): Promise<Open[]> {
  // First, because it may create an account again.
  const rights = await settleAccess(ctx, access);
  return [...(await settleAccounts(ctx, accounts)), ...(await settleTokens(ctx, tokens)), ...rights];
}

function listOf(all: Open[]): { names: string[]; seen: string } {
  const names = [...new Set(all.map(({ name }) => name))];
  return {
    names: [...names.slice(0, MAX_NAMES), ...(names.length > MAX_NAMES ? ['…'] : [])],
    seen: [...new Set(all.map(({ name, why }) => `${name}: ${why}`))].join('\n'),
  };
}

function stillOpen(open: Open[]): AppError {
  const { names, seen } = listOf(open);
  return new AppError('RESTORE-ACCOUNTS-OPEN', {
    en: `Passwords, access tokens or permissions that were withdrawn may work again for these accounts: ${names.join(', ')}.`,
    zh: `以下账户已被收回的密码、访问令牌或权限可能重新生效：${names.join('、')}。`,
    seen,
    remedy: {
      en: 'On the Data → Accounts page, disable them, or set a new password and revoke what is listed.',
      zh: '请在“数据 → 账户”页停用这些账户，或重设密码并撤销所列的权限。',
      targets: ['page accounts'],
    },
  });
}

function needPasswords(replaced: Open[]): AppError {
  const { names, seen } = listOf(replaced);
  return new AppError('RESTORE-NEW-PASSWORDS', {
    en: `These accounts need a new password, because the backup had one that was replaced since: ${names.join(', ')}.`,
    zh: `以下账户需要重设密码，因为备份中的密码此后已被更换：${names.join('、')}。`,
    seen,
    remedy: {
      en: 'Open each on the Data → Accounts page, click “New password…”, and enter the password that its clients use.',
      zh: '请在“数据 → 账户”页逐个展开这些账户，点击“重设密码…”，并输入其客户端正在使用的密码。',
      targets: ['page accounts', 'POST /clusters/{clusterId}/accounts/{name}/password'],
    },
  });
}

export function warningOf(all: Open[]): AppError | undefined {
  const open = all.filter(({ why }) => why !== REPLACED);
  const replaced = all.filter(({ why }) => why === REPLACED);
  const problems = [
    ...(open.length > 0 ? [stillOpen(open)] : []),
    ...(replaced.length > 0 ? [needPasswords(replaced)] : []),
  ];
  return problems.length > 1 ? refusalOf(problems.map(findingOf)) : problems[0];
}
