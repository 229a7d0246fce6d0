// This finishes a run that change control has admitted, so no lock on direct changes applies.
import 'server-only';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError, toAppError } from '@/lib/core/errors';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { accessTokens } from '@/lib/protocols/dolphindb/access-tokens';
import { userList } from '@/lib/protocols/dolphindb/new-controllers';
import type { ActionContext } from '@/lib/runs/action';
import { ASK } from './change';
import { disable } from './disable';
import { saveRecord } from './disabled-record';
import { revokeTokens } from './revoke-tokens';
import { type History, isWithdrawn, type Undone } from './withdrawals';

const MAX_NAMES = 20;

type Context = Pick<ActionContext, 'clusterId' | 'log'>;

/** An account or a token that may work again. */
export interface Open {
  name: string;
  why: string;
}

/** Returns the code of the error, if the work fails. */
async function attempt(
  { clusterId }: Context,
  action: 'account.disable' | 'account.tokens',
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

async function settleAccounts(ctx: Context, accounts: Undone[]): Promise<Open[]> {
  if (accounts.length === 0) return [];
  const found = await onClusterLeader(ctx.clusterId, async (session, own) => ({
    own,
    users: ['admin', ...(await userList(session))],
  })).catch(toAppError);
  const open: Open[] = [];
  for (const each of accounts) {
    const { name } = each;
    if (!('users' in found)) {
      open.push({ name, why: isWithdrawn(each) ? `not disabled (${found.code})` : 'old password' });
      if (each.state === 'disabled')
        await saveRecord({ clusterId: ctx.clusterId, name }, { state: 'partial' });
    } else if (!found.users.includes(name)) continue;
    else if (!isWithdrawn(each)) open.push({ name, why: 'old password' });
    // Deck signs in with it, so someone has enabled or recreated it.
    else if (name !== found.own) open.push(...(await disableAgain(ctx, name)));
  }
  return open;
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

/** Disables the withdrawn accounts that exist, revokes the tokens, and reads both back. Returns what may still work. */
export async function withdrawAgain(
  ctx: Context,
  accounts: Undone[],
  tokens: History['tokens'],
): Promise<Open[]> {
  return [...(await settleAccounts(ctx, accounts)), ...(await settleTokens(ctx, tokens))];
}

export function warningOf(all: Open[]): AppError | undefined {
  const open = [...new Map(all.map((each) => [each.name, each])).values()];
  if (open.length === 0) return undefined;
  const names = [
    ...open.slice(0, MAX_NAMES).map(({ name }) => name),
    ...(open.length > MAX_NAMES ? ['…'] : []),
  ];
  return new AppError('RESTORE-ACCOUNTS-OPEN', {
    en: `Passwords or access tokens that were replaced or withdrawn may work again for these accounts: ${names.join(', ')}.`,
    zh: `以下账户已被更换或收回的密码、访问令牌可能重新生效：${names.join('、')}。`,
    seen: open.map(({ name, why }) => `${name}: ${why}`).join('\n'),
    remedy: {
      en: 'Disable them on the Data → Accounts page, which also revokes their tokens. If only an old password works again, a new password is enough.',
      zh: '请在“数据 → 账户”页停用这些账户，其令牌会一并撤销。如果只是旧密码重新生效，重设密码即可。',
      targets: ['page accounts'],
    },
  });
}
