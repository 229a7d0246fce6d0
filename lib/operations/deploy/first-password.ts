// Chooses and sets the password that replaces DolphinDB's public one. No deployment goes without.
import 'server-only';
import { renewAccount } from '@/lib/cluster/installations/sessions/renew-account';
import {
  consoleAccount,
  firstAccount,
  hasPublishedPassword,
  nextPassword,
  requestedPassword,
} from '@/lib/cluster/records/console-account';
import { FIRST_ACCOUNT, madePassword, PASSWORD, passwordRules } from '@/lib/cluster/records/password';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { requesterOf } from '@/lib/runs/store';
import type { Attempts } from './attempts/record';

/** Where the password comes from. An `earlier` one was chosen for an earlier attempt, or entered in the draft. */
export type PasswordSource = 'input' | 'earlier' | 'random';

export interface FirstPassword {
  source: PasswordSource;
  /** What to store with the run. The password in it is encrypted. */
  columns: Partial<ReturnType<typeof firstAccount> & ReturnType<typeof requestedPassword>>;
}

/** A password goes only to the hosts for which it was chosen, or that an administrator has confirmed. */
async function earlierPassword(
  { id, spec }: ResolvedCluster,
  { current }: Attempts,
): Promise<string | undefined> {
  const next = await nextPassword(id);
  if (next) {
    const last = current.findLast(({ steps }) => steps.some(({ action }) => action === 'set-password'));
    const isKnown = (address: string): boolean => last?.steps.some(({ host }) => host === address) ?? true;
    return spec.nodes.every(({ host }) => isKnown(host)) ? next : undefined;
  }
  const nodes = spec.nodes.map(({ host }) => ({ address: host }));
  const { user, password } = await consoleAccount(id, nodes);
  return user === FIRST_ACCOUNT.user && PASSWORD.test(password) ? password : undefined;
}

/** `isNew`: the nodes will start without metadata, so they have the first account whatever Deck has stored. */
export async function chooseFirstPassword(
  cluster: ResolvedCluster,
  attempts: Attempts,
  { given, isNew }: { given: string | undefined; isNew: boolean },
): Promise<FirstPassword> {
  const { id, spec } = cluster;
  const isPublic = await hasPublishedPassword(id);
  if (!given && !isNew && !isPublic) return { source: 'earlier', columns: {} };
  // One that cannot be read or may not be sent is replaced.
  const earlier = given ? undefined : await earlierPassword(cluster, attempts).catch(() => undefined);
  // Nodes that have run keep their account until a step has set them aside.
  const hasRun = attempts.current.some(({ starts }) => starts > 0);
  return {
    source: given ? 'input' : earlier ? 'earlier' : 'random',
    columns: {
      ...(!hasRun && !isPublic && firstAccount(id)),
      ...requestedPassword(id, given ?? earlier ?? madePassword(passwordRules(spec))),
    },
  };
}

const replaceLater: Remedy = {
  en: 'If you do not know it, a Deck administrator can set another after the deployment, with “Change password…” on the cluster’s Data → Accounts page.',
  zh: '如果不知道该密码，Deck 管理员可在部署完成后前往集群的“数据 → 账户”页，点击“修改密码…”重新设置。',
  targets: ['POST /clusters/{clusterId}/account/password'],
};

export const passwordNotes: Record<PasswordSource, Finding[]> = {
  input: [],
  earlier: [
    finding.info('DEPLOY-PASSWORD', {
      en: 'DolphinDB’s admin gets the password that was chosen earlier for this draft.',
      zh: 'DolphinDB 的 admin 将使用此前为该草稿设置的密码。',
      remedy: replaceLater,
    }),
  ],
  random: [
    finding.warning('DEPLOY-PASSWORD', {
      en: 'The request has no password, so Deck gives DolphinDB’s admin a random one, which it never shows.',
      zh: '请求中未提供密码，Deck 将为 DolphinDB 的 admin 设置随机密码，且不会显示该密码。',
      remedy: {
        en: 'Send the password that you want, or have a Deck administrator change it after the deployment on the cluster’s Data → Accounts page.',
        zh: '请在请求中提供所需的密码，或在部署完成后由 Deck 管理员前往集群的“数据 → 账户”页修改。',
        targets: ['POST /clusters/{clusterId}/account/password'],
      },
    }),
  ],
};

export const isPasswordDue = async (clusterId: string): Promise<boolean> =>
  Boolean(await nextPassword(clusterId)) || hasPublishedPassword(clusterId);

const rejected = (seen?: string): AppError =>
  new AppError('DEPLOY-PASSWORD-REJECTED', {
    en: 'DolphinDB did not accept the new password for admin.',
    zh: 'DolphinDB 不接受 admin 的新密码。',
    seen,
    remedy: {
      en: 'Deploy again with a password that meets the cluster’s password rules.',
      zh: '请使用符合集群密码规则的密码重新部署。',
    },
  });

/** Sets a deployment's password on behalf of the user who started it. Throws like `renewAccount`. */
export async function setPasswordOf(runId: string): Promise<void> {
  const { clusterId, ...run } = await db().run.findUniqueOrThrow({
    where: { id: runId },
    omit: { plan: true },
  });
  const forget = (): Promise<unknown> =>
    db().cluster.update({ where: { id: clusterId }, data: { nextPasswordSealed: null } });
  const password = await nextPassword(clusterId);
  if (!password) throw rejected();
  // DolphinDB may refuse a password that the account has had.
  if (password === (await consoleAccount(clusterId, [])).password) return void (await forget());
  await renewAccount({ clusterId, password }, requesterOf(run)).catch(async (error: unknown) => {
    if (!isDdbError(error, 'DDB-ERROR')) throw error;
    await forget();
    throw rejected(error.detail.seen);
  });
}
