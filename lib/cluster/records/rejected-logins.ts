import 'server-only';
import { createHmac } from 'node:crypto';
import {
  allowRetry,
  allRejections,
  forgetRejection,
  type Login,
  type LoginKind,
  type Rejection,
  type RejectionStore,
  rejectionOf,
  setRejectionStore,
} from '@/lib/core/access/login-guard';
import { logger } from '@/lib/core/logger';
import type { Text } from '@/lib/core/text';
import { targetFor } from '@/lib/inventory/hosts/target';
import { db } from '@/lib/platform/db/client';
import { derivedKey } from '@/lib/platform/secrets/seal';
import { forgetHostRejection, hostLogin, hostRejection, hostScope } from '@/lib/protocols/ssh/logins';
import { consoleAccount } from './console-account';

/** A stored secret that was rejected, and that Deck has stopped using. */
export interface RejectedLogin {
  kind: LoginKind;
  /** The id of the cluster or host. */
  targetId: string;
  name: string;
  user: string;
  seen: string;
  at: string;
  /** For a host: its credential, and how many hosts share it. */
  credential?: { name: string; isKey: boolean; hosts: number };
}

const store: RejectionStore = {
  hash: (text) => createHmac('sha256', derivedKey('rejected-logins')).update(text).digest('hex'),
  async save({ user, ...rest }) {
    const row = { ...rest, userName: user };
    await db()
      .rejectedLogin.upsert({ where: { id: row.id }, create: row, update: row })
      .catch((err: unknown) => logger().error({ err }, 'storing a rejected login failed'));
  },
  async remove(ids) {
    await db().rejectedLogin.deleteMany({ where: { id: { in: ids } } });
  },
};

/** Loads the rejected logins of earlier runs and stores new ones. Call it before anything connects. */
export async function startLoginGuard(): Promise<void> {
  const rows = await db().rejectedLogin.findMany();
  setRejectionStore(
    store,
    rows.map(({ userName, ...rest }) => ({ ...rest, user: userName }) as Rejection),
  );
}

function rowOf(
  login: Login,
  target: Pick<RejectedLogin, 'targetId' | 'name' | 'credential'>,
): RejectedLogin[] {
  const found = rejectionOf(login);
  if (!found) return [];
  return [{ ...target, kind: found.kind, user: found.user, seen: found.seen, at: found.at.toISOString() }];
}

async function ofClusters(ids: string[]): Promise<RejectedLogin[]> {
  const clusters = await db().cluster.findMany({
    where: { id: { in: ids } },
    select: { id: true, name: true },
  });
  const rows = clusters.map(async ({ id, name }) => {
    // A secret that cannot be read is not sent either.
    const account = await consoleAccount(id, []).catch(() => undefined);
    if (!account) return [];
    const login: Login = { kind: 'dolphindb', scope: id, user: account.user, secret: account.password };
    return rowOf(login, { targetId: id, name });
  });
  return (await Promise.all(rows)).flat();
}

/** Returns all hosts, or those of one cluster with the jump hosts that lead to them. */
async function hostsOf(clusterId: string | undefined) {
  const hosts = await db().host.findMany({
    orderBy: { name: 'asc' },
    select: {
      id: true,
      name: true,
      address: true,
      port: true,
      viaId: true,
      clusters: { select: { clusterId: true } },
      credential: { select: { name: true, kind: true, _count: { select: { hosts: true } } } },
    },
  });
  if (!clusterId) return hosts;
  const used = new Set(hosts.filter(({ clusters }) => clusters.some((each) => each.clusterId === clusterId)));
  for (const { viaId } of used) for (const host of hosts) if (host.id === viaId) used.add(host);
  return [...used];
}

async function ofHosts(scopes: string[], clusterId: string | undefined): Promise<RejectedLogin[]> {
  const hosts = (await hostsOf(clusterId)).filter((host) => scopes.includes(hostScope(host)));
  const rows = hosts.map(async ({ id, name, credential: own }) => {
    const target = await targetFor(id).catch(() => undefined);
    if (!target) return [];
    const credential = { name: own.name, isKey: own.kind === 'key', hosts: own._count.hosts };
    const kinds = target.sudo === 'password' ? (['ssh', 'sudo'] as const) : (['ssh'] as const);
    return kinds.flatMap((kind) => rowOf(hostLogin(kind, target), { targetId: id, name, credential }));
  });
  return (await Promise.all(rows)).flat();
}

/** Returns the stored secrets that are rejected now: all of them, or those that one cluster needs. */
export async function rejectedLogins(clusterId?: string): Promise<RejectedLogin[]> {
  const scopes = allRejections().map(({ scope }) => scope);
  if (scopes.length === 0) return [];
  return [...(await ofClusters(clusterId ? [clusterId] : scopes)), ...(await ofHosts(scopes, clusterId))];
}

/** Returns the ids of the hosts to which Deck no longer signs in, because sshd or sudo has rejected that secret. */
export async function hostsRejectingSsh(): Promise<Set<string>> {
  const ids = new Set<string>();
  for (const { kind, targetId } of await rejectedLogins())
    if (kind === 'ssh' || (kind === 'sudo' && hostRejection('ssh', await targetFor(targetId))))
      ids.add(targetId);
  return ids;
}

/** Allows one more login to a run's cluster, and with the keys of its hosts, because a user resumes it. */
export async function allowRunRetry(id: string): Promise<void> {
  const run = await db().run.findUnique({ where: { id }, select: { clusterId: true } });
  if (!run) return;
  await allowRetry(run.clusterId);
  await allowKeyRetry((await hostsOf(run.clusterId)).map((host) => host.id));
}

/** Allows one more login to those of these hosts that have rejected a key. Unlike a password, a key locks no account. */
export async function allowKeyRetry(ids: string[]): Promise<void> {
  for (const { kind, targetId, credential } of await rejectedLogins())
    if (kind === 'ssh' && credential?.isKey && ids.includes(targetId))
      await forgetRejection(hostLogin(kind, await targetFor(targetId)));
}

/** Allows one more login with a host's present secrets, because a user asked for it. Its earlier ones stay blocked. */
export async function allowHostRetry(id: string): Promise<void> {
  const target = await targetFor(id).catch(() => undefined);
  if (target) for (const kind of ['ssh', 'sudo'] as const) await forgetHostRejection(kind, target);
}

/** Describes a rejected login in one sentence. */
export function rejectedText({ kind, name, user, credential }: RejectedLogin): Text {
  if (kind === 'dolphindb')
    return {
      en: `Cluster ${name} rejected the password of ${user}.`,
      zh: `集群 ${name} 拒绝了 ${user} 的密码。`,
    };
  const ssh = credential?.isKey ? { en: 'SSH key', zh: 'SSH 密钥' } : { en: 'SSH password', zh: 'SSH 密码' };
  const secret = kind === 'sudo' ? { en: 'sudo password', zh: 'sudo 密码' } : ssh;
  return {
    en: `Host ${name} rejected the ${secret.en} of ${user}.`,
    zh: `主机 ${name} 拒绝了 ${user} 的 ${secret.zh}。`,
  };
}
