import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { atField } from '@/lib/core/input/at-field';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { type Host, Prisma } from '@/lib/platform/db/generated/client';
import { locationOf, requireAddress } from './address-range';
import { chooseCredential, releaseAddress } from './allowed-addresses';
import { clusterAsideOn, requireNoBackupCopies, requireNothingAside } from './backup-uses';
import { hostPool } from './connections';
import { parseHostList, requireNew } from './host-list';
import { forNodes, isThroughSsh } from './node-address';
import { forgetRoutes } from './node-ports';
import { settingsOf } from './queries';
import { changedRoute, requireAdministrator } from './route';
import { AddHostsInput, type UpdateHostInput } from './schemas';
import { nameAfterMove, type ProvenEndpoint, provenEndpoint, requireMovable } from './ssh-address';

/**
 * Adds one or more hosts (ranges allowed) to the inventory, all or none, and returns their ids. Throws HOST-EXISTS,
 * HOST-ADDRESS, HOST-WAY, and like `chooseCredential`.
 */
export async function addHosts(raw: AddHostsInput, actor: Actor): Promise<string[]> {
  const input = AddHostsInput.parse(raw);
  const hosts = atField('addresses', () => parseHostList(input.addresses, input.port));
  return db().$transaction(async (tx) => {
    const known = await tx.host.findMany({ select: { address: true, port: true } });
    atField('addresses', () => requireNew(hosts, known));
    const { credentialId, way } = input;
    const changed = await changedRoute(tx, way, actor);
    const credential = await chooseCredential(tx, credentialId, hosts, actor);
    const ids: string[] = [];
    for (const { address, port } of hosts) {
      const name = locationOf({ address, port });
      const host = await tx.host.create({
        data: { name, address, port, credentialId, ...way },
      });
      await writeAudit(tx, actor, {
        action: 'host.create',
        ...about('host', host.id, host.name),
        details: { credential, ...changed },
      });
      ids.push(host.id);
    }
    return ids;
  });
}

/** Removes a host from the inventory; throws HOST-IN-USE while a cluster has it, others are reached through it, or it receives backups. */
export async function deleteHost(id: string, actor: Actor): Promise<void> {
  await db().$transaction(async (tx) => {
    const host = await tx.host.findUniqueOrThrow({
      where: { id },
      include: { behind: { orderBy: { createdAt: 'asc' } }, clusters: { include: { cluster: true } } },
    });
    if (host.clusters.length > 0) {
      const names = host.clusters.map((c) => c.cluster.name).join(', ');
      throw new AppError('HOST-IN-USE', {
        en: `${host.name} belongs to ${names}.`,
        zh: `${host.name} 属于集群 ${names}。`,
      });
    }
    if (host.behind.length > 0) {
      const names = host.behind.map(({ name }) => name).join(', ');
      throw new AppError('HOST-IN-USE', {
        en: `${host.name} is the jump host for ${names}.`,
        zh: `${host.name} 是 ${names} 的跳板机。`,
        remedy: {
          en: 'First edit the hosts that use this jump host, and choose another jump host (or none) under “Connect through”.',
          zh: '请先编辑使用该跳板机的主机，在“跳板机”中改选其他主机，或不使用跳板机。',
          targets: ['field viaId'],
        },
      });
    }
    await requireNoBackupCopies(tx, host);
    await requireNothingAside(tx, host);
    const change = { before: await settingsOf(tx, id), after: null };
    await tx.host.delete({ where: { id } });
    await releaseAddress(tx, host, actor);
    await writeAudit(tx, actor, { action: 'host.delete', ...about('host', id, host.name), change });
    hostPool().renew([host]);
  });
}

/** Clusters identify the host by this address, so it must be unique and cannot change while a cluster uses the host. */
async function requireNodeAddress(tx: Tx, id: string, address: string): Promise<void> {
  const uses = await tx.clusterHost.findMany({ where: { hostId: id }, select: { cluster: true } });
  if (uses.length > 0) {
    const names = uses.map(({ cluster }) => cluster.name).join(', ');
    throw new AppError('HOST-IN-USE', {
      en: `You cannot change this host’s “Address for nodes”, because the address is in the configuration of these clusters: ${names}.`,
      zh: `节点地址无法修改：集群 ${names} 的配置正在使用它。`,
      remedy: {
        en: 'Choose “Change ports or addresses…” on the cluster’s Maintenance → Scaling page. For a draft, remove the host from it first.',
        zh: '请在集群的“运维 → 扩缩容”页选择“修改端口或地址…”。若是草稿，请先将该主机从草稿中移除。',
        targets: ['operation setup addresses'],
        otherCluster: true,
      },
    });
  }
  await requireFreeNodeAddress(tx, id, address);
}

/** Throws HOST-EXISTS if the nodes of another host use this address. */
export async function requireFreeNodeAddress(tx: Tx, id: string, address: string): Promise<void> {
  const others = await tx.host.findMany({ where: { id: { not: id } } });
  const other = others.find((host) => forNodes(host).address === address);
  if (!other) return;
  throw new AppError('HOST-EXISTS', {
    en: `${other.name} already has the address ${address}.`,
    zh: `${other.name} 已使用地址 ${address}。`,
  });
}

/** Returns the address of the host's nodes after an edit. Those of a cluster never follow the SSH address. */
async function nodesAfter(tx: Tx, host: Host, ssh: string, typed: string | undefined): Promise<string> {
  // The form sends an empty field for a host that only a destroyed cluster uses.
  if (!typed?.trim() && !host.nodeAddress && (await clusterAsideOn(tx, host))) return host.address;
  if (typed !== undefined) return typed.trim() === '' ? ssh : requireAddress(typed.trim());
  return (
    host.nodeAddress ??
    ((await tx.clusterHost.count({ where: { hostId: host.id } })) > 0 ? host.address : ssh)
  );
}

async function storeHost(
  tx: Tx,
  input: UpdateHostInput,
  to: ProvenEndpoint | undefined,
  actor: Actor,
  ownRun?: string,
): Promise<void> {
  const { id, credentialId } = input;
  const host = await tx.host.findUniqueOrThrow({ where: { id } });
  const before = await settingsOf(tx, id);
  if (to) await requireMovable(tx, host, to, ownRun);
  const ssh = to ?? host;
  const name = await nameAfterMove(tx, host, input.name, to);
  const isSame = host.credentialId === credentialId && !to;
  if (!isSame) await chooseCredential(tx, credentialId, [ssh], actor);
  const nodes = await atField('nodeAddress', () => nodesAfter(tx, host, ssh.address, input.nodeAddress));
  const nodeAddress = nodes === ssh.address ? null : nodes;
  const moved = nodes !== forNodes(host).address;
  if (moved) await atField('nodeAddress', () => requireNodeAddress(tx, id, nodes));
  const isRouted = host.nodePorts !== 'direct' || isThroughSsh({ ...host, nodeAddress });
  if (moved && isRouted) requireAdministrator(actor);
  if (input.way) await changedRoute(tx, input.way, actor, host);
  const reached = to && { ...to, lastError: Prisma.DbNull };
  await tx.host.update({
    where: { id },
    data: { name, credentialId, nodeAddress, ...input.way, ...reached },
  });
  if (locationOf(ssh) !== locationOf(host)) await releaseAddress(tx, host, actor);
  await writeAudit(tx, actor, {
    action: 'host.update',
    ...about('host', id, name),
    ...(to && input.verifiedKey && { details: { fingerprint: to.hostKey, replaced: host.hostKey } }),
    change: { before, after: await settingsOf(tx, id) },
  });
  hostPool().renew([host]);
}

/**
 * Changes a host's name, credential, route, SSH address or node address (empty means the SSH address). Throws
 * HOST-ADDRESS, HOST-IN-USE, HOST-EXISTS, HOST-WAY, and like `chooseCredential` and `provenEndpoint`.
 */
export async function updateHost(input: UpdateHostInput, actor: Actor): Promise<void> {
  const to = await provenEndpoint(input, actor);
  await db().$transaction((tx) => storeHost(tx, input, to, actor));
  forgetRoutes();
}

/** Stores a proved SSH address in the transaction that creates a run. Throws HOST-EXISTS and HOST-BUSY. */
export async function storeSshAddress(
  tx: Tx,
  { id, address }: Pick<Host, 'id' | 'address'>,
  run: { id: string; actor: Actor },
): Promise<void> {
  const { name, credentialId, port } = await tx.host.findUniqueOrThrow({ where: { id } });
  await storeHost(tx, { id, name, credentialId }, { address, port }, run.actor, run.id);
}
