import 'server-only';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Credential, Host } from '@/lib/platform/db/generated/client';
import { updateHost } from './add-hosts';
import { mayAllowAddress } from './allowed-addresses';
import { requireNoBackupCopies } from './backup-uses';
import { hostLoginChanged } from './check-hosts';
import { CredentialInput } from './credential-schemas';
import { createCredential, freeName } from './credentials';
import { dedicatedUserOf, forgetDedicatedUsers } from './dedicated-user';
import { savedCredential } from './saved';
import { secretsOf } from './target';

/** Returns the hosts. Throws HOST-IN-USE if one is in a deployed cluster, whose files belong to the current user. */
export async function freeHosts(hostIds: string[]): Promise<(Host & { credential: Credential })[]> {
  const hosts = await db().host.findMany({
    where: { id: { in: hostIds } },
    include: {
      credential: true,
      clusters: { where: { cluster: { deployedAt: { not: null } } }, select: { cluster: true } },
    },
  });
  const used = hosts.find(({ clusters }) => clusters.length > 0);
  if (!used) return hosts;
  const names = used.clusters.map(({ cluster }) => cluster.name).join(', ');
  const { credential } = used;
  const user = credential.workAs ?? (await dedicatedUserOf(used.id)) ?? credential.username;
  throw new AppError('HOST-IN-USE', {
    en: `You cannot change the SSH user for host ${used.name}. Deck needs the existing SSH user to manage these clusters on the host: ${names}.`,
    zh: `无法更改主机 ${used.name} 的 SSH 用户：Deck 需要用现有用户管理该主机上的集群 ${names}。`,
    remedy: {
      en: `Deck uses one user on each host, here ${user}. To take over another cluster, stop its nodes on this host, run “chown -R ${quote(user)}:$(id -gn ${quote(user)})” on their installation and data directories, and start them as ${user}.`,
      zh: `Deck 在每台主机上只使用一个用户，此主机为 ${user}。如需接管其他集群，请停止其在该主机上的节点，对安装目录和数据目录执行“chown -R ${quote(user)}:$(id -gn ${quote(user)})”，再以 ${user} 启动。`,
    },
  });
}

/** Assigns a credential to hosts. Throws HOST-IN-USE, and as `updateHost`. */
export async function assignCredential(hostIds: string[], credentialId: string, actor: Actor): Promise<void> {
  for (const { id, name } of await freeHosts(hostIds)) await updateHost({ id, name, credentialId }, actor);
  await hostLoginChanged({ id: { in: hostIds } });
}

/**
 * Makes Deck work as `user` on these hosts, with the logins that they have. A credential that other hosts share is copied, so those stay as they are.
 * Throws HOST-IN-USE, and CREDENTIAL-PRIVATE unless the actor is an administrator or owns the credential.
 */
export async function workAs(hostIds: string[], user: string, actor: Actor): Promise<void> {
  for (const id of new Set((await freeHosts(hostIds)).map(({ credentialId }) => credentialId))) {
    const credential = await db().credential.findUniqueOrThrow({ where: { id }, include: { hosts: true } });
    const { name, username, kind, sudo, hosts } = credential;
    if (!mayAllowAddress(credential, actor)) {
      throw new AppError('CREDENTIAL-PRIVATE', {
        en: `Only an administrator can change the credential ${name}.`,
        zh: `只有管理员可以修改凭据 ${name}。`,
        remedy: {
          en: 'Ask an administrator to change the credential, or choose “Change login” to enter your own SSH credential for this host.',
          zh: '请联系管理员，或通过“更换登录凭据”录入您自己的凭据。',
          targets: ['POST /hosts/{hostId}'],
        },
      });
    }
    const login = { name, username, kind, sudo, workAs: user === username ? undefined : user };
    const input = CredentialInput.parse({ ...login, ...secretsOf(credential) });
    const changed = hosts.map((host) => host.id).filter((hostId) => hostIds.includes(hostId));
    if (changed.length < hosts.length) {
      const copy = { ...input, name: await freeName(`${name.slice(0, 20)} (${user})`) };
      await assignCredential(changed, await createCredential(copy, actor), actor);
      continue;
    }
    await db().$transaction(async (tx) => {
      const after = await tx.credential.update({ where: { id }, data: { workAs: input.workAs ?? null } });
      const change = { before: savedCredential(credential), after: savedCredential(after) };
      await writeAudit(tx, actor, { action: 'credential.update', ...about('credential', id, name), change });
    });
  }
  await forgetDedicatedUsers(db(), hostIds);
  await hostLoginChanged({ id: { in: hostIds } });
}

/** Throws HOST-IN-USE if anything but the cluster of this name depends on the host's login. */
export async function requireUnshared(id: string, cluster?: string): Promise<void> {
  const name = { select: { name: true } };
  const host = await db().host.findUniqueOrThrow({
    where: { id },
    include: { behind: name, clusters: { select: { cluster: name } } },
  });
  await requireNoBackupCopies(db(), host, cluster);
  const others = host.clusters.map((each) => each.cluster).filter((each) => each.name !== cluster);
  const names = [...others, ...host.behind].map((each) => each.name).join(', ');
  if (names === '') return;
  throw new AppError('HOST-IN-USE', {
    en: `Deck needs the login of ${host.name} for ${names}.`,
    zh: `Deck 需要通过 ${host.name} 的现有登录方式访问 ${names}。`,
  });
}
