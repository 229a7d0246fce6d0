import 'server-only';
import { z } from 'zod';
import { notConfirmed, typedPassword, unconfirmed } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { forgetRejection } from '@/lib/core/access/login-guard';
import { withAddresses } from '@/lib/inventory/hosts/address-range';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Cluster } from '@/lib/platform/db/generated/client';
import { onProvenLeader } from './leader';

const askMs = 5000;

export const ConfirmAccountInput = z.object({
  clusterId: z.string(),
  addresses: z.array(z.string().min(1).max(253)).min(1).max(500),
});
export type ConfirmAccountInput = z.infer<typeof ConfirmAccountInput>;

async function store(
  tx: Tx,
  { id, name, consoleUser }: Cluster,
  data: { consoleAddresses: string; consolePasswordSealed?: string },
  actor: Actor,
): Promise<void> {
  await tx.cluster.update({ where: { id }, data });
  await writeAudit(tx, actor, {
    action: 'cluster.confirm-account',
    ...about('cluster', id, name),
    details: { account: consoleUser, passwordFor: data.consoleAddresses },
  });
}

/** Allows the stored password of a cluster's account to be sent to these addresses too. Administrators only. */
export async function confirmAccount(input: ConfirmAccountInput, actor: Actor): Promise<void> {
  const { clusterId, addresses } = ConfirmAccountInput.parse(input);
  await db().$transaction(async (tx) => {
    const cluster = await tx.cluster.findUniqueOrThrow({ where: { id: clusterId } });
    await store(tx, cluster, { consoleAddresses: withAddresses(cluster.consoleAddresses, addresses) }, actor);
  });
}

/** A cluster account whose password would go to unconfirmed addresses. */
export interface JoiningAccount {
  user: string;
  addresses: string[];
  /** Typed by a user and verified on the cluster. */
  password?: string;
}

/**
 * Returns the account whose password would be sent to new addresses for these nodes, or undefined if there are
 * none. A password that the user entered is tested on the cluster, and throws if the login is rejected.
 */
export async function joiningAccount(
  cluster: ResolvedCluster,
  nodes: readonly { host: string }[],
  password?: string,
): Promise<JoiningAccount | undefined> {
  const stored = await db().cluster.findUniqueOrThrow({ where: { id: cluster.id } });
  const addresses = unconfirmed(stored, nodes);
  if (addresses.length === 0) return undefined;
  const user = stored.consoleUser;
  if (!password) return { user, addresses };
  await forgetRejection({ kind: 'dolphindb', scope: cluster.id, user, secret: password });
  const options = { timeoutMs: askMs, electionMs: askMs };
  await onProvenLeader(controllersOf(cluster), { user, password }, async () => undefined, options);
  return { user, addresses, password };
}

/**
 * For a run that puts nodes on new addresses, records that the password may be sent there. An administrator
 * confirms this by starting the run; other users must have entered the password. Throws CLUSTER-ACCOUNT-ADDRESS.
 */
export async function confirmJoining(
  tx: Tx,
  clusterId: string,
  { addresses, password }: JoiningAccount,
  actor: Actor,
): Promise<void> {
  const cluster = await tx.cluster.findUniqueOrThrow({ where: { id: clusterId } });
  const consoleAddresses = withAddresses(cluster.consoleAddresses, addresses);
  if (actor.role === 'administrator') return store(tx, cluster, { consoleAddresses }, actor);
  if (password) return store(tx, cluster, typedPassword(clusterId, password, consoleAddresses), actor);
  throw notConfirmed(cluster, addresses, {
    en: 'When you apply this change, enter the password of the DolphinDB account that Deck uses to sign in to this cluster. Alternatively, ask a Deck administrator to apply the change. Deck administrators do not need the password.',
    zh: '请在执行变更时输入 Deck 连接该集群所用的 DolphinDB 账户的密码；或由 Deck 管理员执行变更，管理员无需输入密码。',
  });
}
