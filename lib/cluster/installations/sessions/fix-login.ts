import 'server-only';
import { consoleAccount, typedPassword } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { forgetRejection } from '@/lib/core/access/login-guard';
import { AppError } from '@/lib/core/errors/errors';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { clusterAccessChanged } from '@/lib/inventory/hosts/access-changes';
import { withAddresses } from '@/lib/inventory/hosts/address-range';
import { attempt, changedHosts, signInToHost } from '@/lib/inventory/hosts/changed-hosts';
import { hostLoginChanged } from '@/lib/inventory/hosts/check-hosts';
import { type NewPasswords, storePassword } from '@/lib/inventory/hosts/store-password';
import { targetFor } from '@/lib/inventory/hosts/target';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { forgetHostRejection } from '@/lib/protocols/ssh/logins';
import type { SshTarget } from '@/lib/protocols/ssh/types';
import { newestFirst } from '@/lib/runs/order';
import { effectsOf } from '@/lib/runs/registry';
import { storedPlan } from '@/lib/runs/stored-plan';
import { askLeader, onProvenLeader } from './leader';

const TIMEOUT_MS = 15_000;
const ASK_MS = 3000;

interface StoredLogin {
  kind: 'dolphindb' | 'ssh' | 'sudo';
  /** The id of the cluster or host. */
  targetId: string;
}

interface NewPassword {
  targetId: string;
  password: string;
}

interface OtherAccount {
  user: string;
  /** Runs once the login has succeeded. */
  check: (session: DdbSession) => Promise<unknown>;
}

/** An unfinished change of nodes may have started controllers that Deck has not recorded yet. */
async function leading(clusterId: string, recorded: NodeArgs[]): Promise<NodeArgs[]> {
  const run = await db().run.findFirst({
    where: { clusterId, kind: 'setup' },
    orderBy: newestFirst,
  });
  if (!run || run.status === 'succeeded') return recorded;
  const planned = storedPlan(run).stages.map(({ steps }) =>
    steps
      .filter((step) => effectsOf(step).starts.length > 0)
      .flatMap(({ args }) => NodeArgs.safeParse(args.node).data ?? [])
      .filter(holdsMetadata),
  );
  for (const controllers of [recorded, ...planned])
    if (controllers.length > 0 && (await askLeader(controllers, ASK_MS)).leader) return controllers;
  return recorded;
}

async function tryCluster(id: string, password: string | undefined, actor: Actor, other?: OtherAccount) {
  const cluster = await resolveCluster(id);
  const controllers = await leading(id, controllersOf(cluster));
  const user = other?.user ?? (await db().cluster.findUniqueOrThrow({ where: { id } })).consoleUser;
  const secret = password ?? (await consoleAccount(id, controllers)).password;
  const record: AuditRecord = {
    action: password ? 'login.new-password' : 'login.retry',
    ...about('cluster', id, cluster.name),
    details: { account: user },
  };
  const options = { timeoutMs: TIMEOUT_MS, electionMs: TIMEOUT_MS };
  await forgetRejection({ kind: 'dolphindb', scope: id, user, secret });
  await attempt(record, actor, () =>
    onProvenLeader(
      controllers,
      { user, password: secret },
      async (session) => other?.check(session),
      options,
    ),
  );
  return {
    record,
    addresses: [...cluster.spec.nodes.map(({ host }) => host), ...controllers.map(({ address }) => address)],
  };
}

async function tryHost(kind: 'ssh' | 'sudo', id: string, target: SshTarget, actor: Actor, isNew: boolean) {
  const { name, credentialId } = await db().host.findUniqueOrThrow({ where: { id } });
  const record: AuditRecord = {
    action: isNew ? 'login.new-password' : 'login.retry',
    ...about('host', id, name),
    details: { account: target.username, kind },
  };
  await forgetHostRejection(kind, target);
  await attempt(record, actor, () => signInToHost(kind, target));
  return { record, credentialId };
}

/** Retries a stored secret, for example after its account was unlocked. Throws what the login throws; another rejection pauses it again. */
export async function retryLogin({ kind, targetId }: StoredLogin, actor: Actor): Promise<void> {
  const { record } =
    kind === 'dolphindb'
      ? await tryCluster(targetId, undefined, actor)
      : await tryHost(kind, targetId, await targetFor(targetId), actor, false);
  await writeAudit(db(), actor, record);
  await (kind === 'dolphindb' ? clusterAccessChanged : hostLoginChanged)({ id: targetId });
}

/** Stores the current password of a cluster's account, once the cluster has accepted it. Changes nothing on the cluster. */
export async function enterClusterPassword(
  { targetId: id, password }: NewPassword,
  actor: Actor,
): Promise<void> {
  const { record, addresses } = await tryCluster(id, password, actor);
  await db().$transaction(async (tx) => {
    await tx.cluster.update({
      where: { id },
      data: typedPassword(id, password, withAddresses('', addresses)),
    });
    await writeAudit(tx, actor, record);
  });
  await clusterAccessChanged({ id });
}

/** Throws unless the account can sign in to the cluster as an administrator. Stores nothing. */
export async function testClusterAccount(
  id: string,
  { user, password }: { user: string; password: string },
  actor: Actor,
): Promise<void> {
  // Only administrators may list users.
  const check = (session: DdbSession) => session.call('getUserList', [], { timeoutMs: TIMEOUT_MS });
  await tryCluster(id, password, actor, { user, check });
}

/** Stores a host's new SSH or sudo password once the host has accepted it, also for the credential's other hosts that accept it. Throws CREDENTIAL-KIND if the credential has no such password. */
export async function enterHostPassword(
  { kind, targetId, password }: NewPassword & { kind: 'ssh' | 'sudo' },
  actor: Actor,
): Promise<void> {
  const old = await targetFor(targetId);
  const field = kind === 'sudo' ? 'sudoPassword' : 'password';
  if (old[field] === undefined)
    throw new AppError('CREDENTIAL-KIND', {
      en: `The host’s credential has no ${kind === 'sudo' ? 'sudo' : 'SSH'} password to update.`,
      zh: `该主机的凭据中没有可更新的 ${kind === 'sudo' ? 'sudo' : 'SSH'} 密码。`,
      remedy: {
        en: 'Replace the credential in Hosts → Credentials.',
        zh: '请在“主机 → 凭据”中替换该凭据。',
        targets: ['page credentials'],
      },
    });
  // sudo usually asks for the login password, so the two change together.
  const fields = (['password', 'sudoPassword'] as const).filter((each) => old[each] === old[field]);
  const change: NewPasswords = Object.fromEntries(fields.map((each) => [each, password]));
  const proven = { ...old, ...change };
  const { record, credentialId: id } = await tryHost(kind, targetId, proven, actor, true);
  const { accepted } = await changedHosts(id, {
    kind,
    nextOf: (target) => ({ ...target, ...change }),
    proven: { id: targetId, target: proven },
    isExclusive: true,
    actor,
  });
  const hostIds = [targetId, ...accepted];
  await storePassword({ id, hostIds, change }, record, actor);
  await hostLoginChanged({ id: { in: hostIds } });
}
