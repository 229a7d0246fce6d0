import 'server-only';
import { firstAccount } from '@/lib/cluster/records/console-account';
import { readClaims } from '@/lib/cluster/records/read-claims';
import { storeLayout } from '@/lib/cluster/records/resolve-cluster';
import { CreateDraftInput } from '@/lib/cluster/records/schemas';
import { AppError } from '@/lib/core/errors/errors';
import { type Claims, freeDirectory, onFreePorts } from '@/lib/core/topology/claims';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { fitDraft } from './fit-draft';
import { defaultLicence } from './package-licence';
import { newStandalone } from './standalone-draft';

/** Returns the error for a name that another cluster already uses. */
export function nameTaken(name: string): AppError {
  const text = { en: `A cluster named ${name} already exists.`, zh: `名为 ${name} 的集群已存在。` };
  return new AppError('CLUSTER-NAME', { ...text, fields: { name: text } });
}

/** Where the first cluster of a host is installed. */
export const DEFAULT_INSTALL_DIR = '/opt/dolphindb';

function newCluster(addresses: string[], claims: Claims): ClusterSpec {
  const spec = defaultHaSpec(addresses.map((address, i) => ({ name: `P${i + 1}`, address })));
  return { ...spec, nodes: onFreePorts(spec.nodes, claims) };
}

/** Creates a draft with the newest package, settings that fit the hosts, and unclaimed ports and directory. The wizard also gets a default licence and a fitted layout; scripts rely on the usual one. Returns its id. Throws CLUSTER-NAME. */
export async function createDraft(
  raw: CreateDraftInput,
  actor: Actor,
  { wizard = false } = {},
): Promise<string> {
  const input = CreateDraftInput.parse(raw);
  const found = await db().host.findMany({ where: { id: { in: input.hostIds } } });
  const hosts = input.hostIds.map((id) => found.find((h) => h.id === id)).filter((h) => h !== undefined);
  if (hosts.length !== input.hostIds.length) {
    throw new AppError('NOT-FOUND', {
      en: 'One of the selected hosts has been removed from Deck.',
      zh: '所选主机已从 Deck 中移除。',
    });
  }
  if (await db().cluster.findUnique({ where: { name: input.name } })) throw nameTaken(input.name);
  const addresses = hosts.map((host) => forNodes(host).address);
  const newest = await db().package.findFirst({
    where: { image: false },
    orderBy: { createdAt: 'desc' },
    select: { id: true },
  });
  const licenceId = wizard ? await defaultLicence(newest?.id, null, actor) : null;
  return db().$transaction(async (tx) => {
    const claims = await readClaims(undefined, tx);
    const spec = (input.standalone ? newStandalone : newCluster)(addresses, claims);
    const cluster = await tx.cluster.create({
      data: {
        name: input.name,
        environment: input.environment,
        spec,
        installDir: freeDirectory(DEFAULT_INSTALL_DIR, spec, claims),
        packageId: newest?.id ?? null,
        licenceId,
        operatorAccounts: true,
        createdBy: actor.userName,
        hosts: { create: hosts.map((h, position) => ({ hostId: h.id, position })) },
      },
    });
    await fitDraft(tx, cluster.id, spec, {
      before: spec,
      advised: [],
      isLayoutOpen: wizard && !input.standalone,
    });
    await storeLayout(tx, cluster.id);
    await tx.cluster.update({ where: { id: cluster.id }, data: firstAccount(cluster.id) });
    await writeAudit(tx, actor, {
      action: 'cluster.create-draft',
      ...about('cluster', cluster.id, cluster.name),
      ...(input.environment && { details: { environment: input.environment } }),
    });
    return cluster.id;
  });
}
