import 'server-only';
import { z } from 'zod';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { type NodeCertificate, Prisma } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import type { DdbError } from '@/lib/protocols/dolphindb/errors';
import { json } from '@/lib/runs/store';
import {
  blockedError,
  type Expectation,
  fingerprintOf,
  type Transport,
  type Trust,
  trustOf,
} from './certificate-trust';
import { isConfiguredForHttps } from './https';
import { isConfirmedRenewal } from './renewals';

/** A node's stored certificate. */
export interface CertificateRow {
  clusterId: string;
  clusterName: string;
  alias: string;
  site: string;
  trusted?: Transport;
  /** What the node presents instead; it gets no password until that is accepted. */
  offered?: Transport;
}

/** A node of a stored cluster that Deck has just connected to. */
export interface ConnectedNode
  extends Pick<CertificateRow, 'clusterId' | 'clusterName' | 'alias' | 'site'>,
    Pick<Expectation, 'configured' | 'awaitsRestart'> {}

const withLock = () => singleton('certificate-turns', keyedMutex);
const transportIn = (value: unknown) => (value ?? undefined) as Transport | undefined;
const keyOf = ({ clusterId, site }: { clusterId: string; site: string }) => ({
  clusterId_site: { clusterId, site },
});
const stored = (node: { clusterId: string; site: string }) =>
  db().nodeCertificate.findUnique({ where: keyOf(node) });

/** Returns whether a node's row pins a certificate. */
export const isPinned = (row: NodeCertificate | null): boolean =>
  typeof transportIn(row?.trusted) === 'object';

const verdictOf = (node: ConnectedNode, row: NodeCertificate | null, seen: Transport): Trust =>
  trustOf({ ...node, trusted: transportIn(row?.trusted), wasConfigured: row?.configured ?? false }, seen);

/** Stores the transport to trust from now on. `undefined` removes the row. */
async function trust(
  node: Omit<ConnectedNode, 'awaitsRestart'>,
  transport: Transport | undefined,
  actor: Actor,
): Promise<void> {
  const { clusterId, clusterName, site, alias, configured } = node;
  await db().$transaction(async (tx) => {
    await tx.nodeCertificate.deleteMany({ where: { clusterId, site } });
    if (transport)
      await tx.nodeCertificate.create({ data: { clusterId, site, configured, trusted: json(transport) } });
    await writeAudit(tx, actor, {
      action: typeof transport === 'object' ? 'cluster.pin-certificate' : 'cluster.allow-unencrypted',
      ...about('cluster', clusterId, clusterName),
      details: { node: alias, ...(typeof transport === 'object' && { fingerprint: transport.fingerprint }) },
    });
  });
}

async function note(node: ConnectedNode, row: NodeCertificate | null, offered?: Transport): Promise<void> {
  const { clusterId, site } = node;
  const before = transportIn(row?.offered);
  const configured = node.configured || (node.awaitsRestart && row?.configured === true);
  const isSame = (before && fingerprintOf(before)) === (offered && fingerprintOf(offered));
  if (isSame && (!row || row.configured === configured)) return;
  const data = { configured, offered: offered ? json(offered) : Prisma.DbNull };
  await db().nodeCertificate.upsert({
    where: keyOf(node),
    create: { clusterId, site, ...data },
    update: data,
  });
}

/** Compares a node's transport with the pinned one and records the outcome. Returns an error if no password may be sent to it. */
export function checkTransport(node: ConnectedNode, seen: Transport): Promise<DdbError | undefined> {
  return withLock()(`${node.clusterId} ${node.site}`, async () => {
    const row = await stored(node);
    let verdict = verdictOf(node, row, seen);
    const pinned = verdict === 'block' && transportIn(row?.trusted);
    if (pinned && (await isConfirmedRenewal(node, fingerprintOf(pinned), fingerprintOf(seen))))
      verdict = 'pin';
    if (verdict === 'pin' || verdict === 'forget')
      await trust(node, verdict === 'pin' ? seen : undefined, { userName: 'system' });
    else await note(node, row, verdict === 'block' ? seen : undefined);
    return verdict === 'block' ? blockedError(node.alias, seen) : undefined;
  });
}

/** Like `checkTransport`, for a guest session. It needs no query if `row` already says the same. */
export async function recordTransport(
  node: ConnectedNode,
  row: NodeCertificate | null,
  seen: Transport,
): Promise<void> {
  const isSettled = !row || (!row.offered && row.configured === node.configured);
  if (!isSettled || verdictOf(node, row, seen) !== 'allow') await checkTransport(node, seen);
}

/** Returns the stored certificates of one cluster's nodes, or of all clusters. */
export async function listCertificates(clusterId?: string): Promise<CertificateRow[]> {
  const clusters = await db().cluster.findMany({
    where: { ...(clusterId && { id: clusterId }), certificates: { some: {} } },
    select: { id: true, name: true, spec: true, certificates: { orderBy: { site: 'asc' } } },
    orderBy: { name: 'asc' },
  });
  return clusters.flatMap(({ id, name, spec, certificates }) => {
    const nodes = ClusterSpec.safeParse(spec).data?.nodes ?? [];
    const aliases = new Map(nodes.map(({ host, port, alias }) => [`${host}:${port}`, alias]));
    return certificates.flatMap(({ site, ...row }) => {
      const alias = aliases.get(site);
      const trusted = transportIn(row.trusted);
      const offered = transportIn(row.offered);
      if (!alias || !(trusted || offered)) return [];
      return { clusterId: id, clusterName: name, alias, site, trusted, offered };
    });
  });
}

/** The certificates of all clusters, for display. */
export const shownCertificates = sharedValue('page-certificates', () => listCertificates());

/** Returns the aliases of the nodes whose web console is served over HTTPS. */
export async function httpsAliases({ id, spec }: { id: string; spec: ClusterSpec }): Promise<string[]> {
  const own = (await shownCertificates()).filter(({ clusterId }) => clusterId === id);
  const seen = new Map(own.map((row) => [row.alias, row.offered ?? row.trusted]));
  const serves = (node: ClusterSpec['nodes'][number]) =>
    seen.has(node.alias) ? seen.get(node.alias) !== 'plain' : isConfiguredForHttps(spec, node);
  return spec.nodes.filter(serves).map(({ alias }) => alias);
}

export const AcceptCertificateInput = z.object({
  clusterId: z.string().max(100),
  /** As the page showed it; `plain` allows unencrypted logins. */
  fingerprint: z.string().max(200),
  sites: z.array(z.string().max(300)).min(1).max(500),
});
export type AcceptCertificateInput = z.infer<typeof AcceptCertificateInput>;

/** Trusts what these nodes present now. Throws CERTIFICATE-MOVED if that is no longer what the administrator saw. */
export async function acceptCertificate(input: AcceptCertificateInput, actor: Actor): Promise<void> {
  const rows = await listCertificates(input.clusterId);
  for (const site of input.sites) {
    const row = rows.find((each) => each.site === site);
    const { offered } = row ?? {};
    if (!row || !offered || fingerprintOf(offered) !== input.fingerprint)
      throw new AppError('CERTIFICATE-MOVED', {
        en: `The certificate of ${site} no longer matches the fingerprint that you confirmed.`,
        zh: `${site} 当前提供的证书与您确认的指纹不一致。`,
        remedy: {
          en: 'Reload the page and check again.',
          zh: '请刷新页面后重新核对。',
          targets: ['page connections'],
        },
      });
    await withLock()(`${row.clusterId} ${site}`, () => trust({ ...row, configured: false }, offered, actor));
  }
}
