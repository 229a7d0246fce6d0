import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Remedy } from '@/lib/core/text';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { EVERYWHERE, outside, withAddresses } from '@/lib/inventory/hosts/address-range';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Cluster } from '@/lib/platform/db/generated/client';
import { seal, unseal } from '@/lib/platform/secrets/seal';
import { FIRST_ACCOUNT } from './password';

type Account = Pick<Cluster, 'consoleUser' | 'consoleAddresses'>;

const context = (clusterId: string) => `cluster:${clusterId}:consolePassword`;

/** Returns the addresses of these nodes to which the stored password may not be sent yet. */
export function unconfirmed(
  { consoleAddresses }: Pick<Account, 'consoleAddresses'>,
  nodes: readonly { host: string }[],
): string[] {
  return outside(
    consoleAddresses,
    nodes.map(({ host }) => host),
  );
}

const whereConfirmed: Remedy = {
  en: 'Enter the DolphinDB password again, or ask an administrator to confirm that the new node addresses belong to this cluster. For either option, use the “Account that Deck uses” panel on the Data → Accounts page. If the cluster is not deployed yet, that panel is in step 4 of the wizard.',
  zh: '请在“Deck 使用的账户”中重新输入 DolphinDB 密码，或由管理员在该处确认新的节点地址属于本集群。该面板位于“数据 → 账户”页；集群尚未部署时位于向导第 4 步。',
  targets: [
    'POST /clusters/{clusterId}/draft consoleUser consolePassword',
    'POST /clusters/{clusterId}/account/confirm',
  ],
};

/** The error for addresses that are not confirmed for the stored password. */
export function notConfirmed(
  { consoleUser }: Pick<Account, 'consoleUser'>,
  addresses: string[],
  remedy = whereConfirmed,
): AppError {
  return new AppError('CLUSTER-ACCOUNT-ADDRESS', {
    en: `Deck did not send the password of ${consoleUser} to ${addresses.join(', ')}. Deck sends passwords only to addresses that are confirmed as belonging to this cluster. An administrator can confirm new addresses.`,
    zh: `Deck 未将 ${consoleUser} 的密码发送到 ${addresses.join('、')}，因为密码只会发送到经过确认的节点地址。管理员可以确认新地址。`,
    remedy,
  });
}

/** Returns the account for sessions with these of the cluster's nodes; throws CLUSTER-NO-ACCOUNT when none is stored and CLUSTER-ACCOUNT-ADDRESS when its password may not be sent to one of them. */
export async function consoleAccount(
  clusterId: string,
  nodes: readonly { address: string }[],
): Promise<{ user: string; password: string }> {
  const cluster = await db().cluster.findUniqueOrThrow({ where: { id: clusterId }, omit: { spec: true } });
  if (!cluster.consolePasswordSealed) {
    throw new AppError('CLUSTER-NO-ACCOUNT', {
      en: 'No DolphinDB account is stored for this cluster.',
      zh: 'Deck 未保存该集群的 DolphinDB 账户。',
      remedy: {
        en: 'Enter a DolphinDB account under “Account that Deck uses” on the Data → Accounts page. If the cluster is not deployed yet, use step 4 of the wizard.',
        zh: '请在“数据 → 账户”页的“Deck 使用的账户”中填写；集群尚未部署时，请在向导第 4 步填写。',
        targets: ['POST /clusters/{clusterId}/draft consoleUser consolePassword'],
      },
    });
  }
  const addresses = outside(
    cluster.consoleAddresses,
    nodes.map(({ address }) => address),
  );
  if (addresses.length > 0) throw notConfirmed(cluster, addresses);
  return { user: cluster.consoleUser, password: unseal(cluster.consolePasswordSealed, context(clusterId)) };
}

/** True if the stored password is DolphinDB's default, even if a user typed it. False if it cannot be decrypted. */
export async function hasPublishedPassword(clusterId: string): Promise<boolean> {
  const { consolePasswordSealed: sealed } = await db().cluster.findUniqueOrThrow({
    where: { id: clusterId },
    select: { consolePasswordSealed: true },
  });
  try {
    return sealed !== null && unseal(sealed, context(clusterId)) === FIRST_ACCOUNT.password;
  } catch {
    // The next sign-in reports the problem; the cluster's pages must still open.
    return false;
  }
}

/** Returns the columns for a password that a user typed for these addresses. */
export function typedPassword(clusterId: string, password: string, consoleAddresses: string) {
  return {
    consolePasswordSealed: seal(password, context(clusterId)),
    consolePasswordAt: new Date(),
    nextPasswordSealed: null,
    consoleAddresses,
  };
}

/** Returns the columns for nodes that have never run. Their password is public, so it may be sent anywhere. */
export function firstAccount(clusterId: string) {
  const { nextPasswordSealed: _, ...columns } = typedPassword(clusterId, FIRST_ACCOUNT.password, EVERYWHERE);
  return { ...columns, consoleUser: FIRST_ACCOUNT.user };
}

/** Returns the column for the password that a deployment should set. */
export function requestedPassword(clusterId: string, password: string) {
  return { nextPasswordSealed: seal(password, context(clusterId)) };
}

/** Returns the password that a deployment should set. Undefined once it is set or another one was typed. */
export async function nextPassword(clusterId: string): Promise<string | undefined> {
  const { nextPasswordSealed: sealed } = await db().cluster.findUniqueOrThrow({ where: { id: clusterId } });
  return sealed ? unseal(sealed, context(clusterId)) : undefined;
}

/** Returns the addresses that may receive the password after a node change: the previous ones, plus any that an administrator has just added. */
export function addressesAfter(
  { spec, consoleAddresses }: Pick<Cluster, 'spec' | 'consoleAddresses'>,
  after: ClusterSpec,
  { role }: Actor,
): string {
  if (role !== 'administrator') return consoleAddresses;
  const before = new Set(ClusterSpec.parse(spec).nodes.map(({ host }) => host));
  const added = after.nodes.flatMap(({ host }) => (before.has(host) ? [] : [host]));
  return withAddresses(consoleAddresses, added);
}
