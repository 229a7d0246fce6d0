import 'server-only';
import type { ReaderTest } from '@/lib/core/dolphindb/readers';
import { singleton } from '@/lib/core/singleton';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import { db } from '@/lib/platform/db/client';
import type { NodeCertificate } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { overStates } from '@/lib/platform/db/upgrade-states';
import { type NodeAddress, type NodePolicy, setPolicySource } from '@/lib/protocols/dolphindb/node-policy';
import { blockedError } from './certificate-trust';
import { checkTransport, isPinned, recordTransport } from './certificates';
import { isConfiguredForHttps, publicNamesOf } from './https';
import { privacyOf } from './node-privacy';
import { specOf } from './resolve-cluster';

interface KnownCluster {
  id: string;
  name: string;
  spec: ClusterSpec;
  installations: { hostId: string; dir: string }[];
  restartMarks: { alias: string }[];
  certificates: NodeCertificate[];
  package: { version: string } | null;
  upgrades: { state: string; fromVersion: string; toVersion: string }[];
}

/** Clusters that are being taken over. */
const foundSpecs = () => singleton('found-clusters', () => new Set<ClusterSpec>());

const clusterRows = sharedValue('session-clusters', () =>
  db().cluster.findMany({
    // A draft may name the same ports and directories as a deployed cluster.
    orderBy: [{ deployedAt: { sort: 'desc', nulls: 'last' } }, { updatedAt: 'desc' }],
    select: {
      id: true,
      name: true,
      installations: { select: { hostId: true, dir: true } },
      restartMarks: { select: { alias: true } },
      package: { select: { version: true } },
      upgrades: {
        select: { state: true, fromVersion: true, toVersion: true },
        orderBy: { createdAt: 'desc' },
        take: 1,
      },
    },
  }),
);

const certificateRows = sharedValue('session-certificates', (clusterId: string) =>
  db().nodeCertificate.findMany({ where: { clusterId } }),
);

const readerTests = sharedValue('session-readers', async (clusterId: string): Promise<ReaderTest[]> => {
  const row = await db().compatibilityCheck.findUnique({ where: { clusterId } });
  return (row?.report as { readers?: ReaderTest[] } | undefined)?.readers ?? [];
});

const knownClusters = sharedValue('session-policies', async (): Promise<KnownCluster[]> => {
  const all = (await clusterRows()).map(async (row) => {
    const spec = await specOf(row);
    return spec ? [{ ...row, spec, certificates: await certificateRows(row.id) }] : [];
  });
  return (await Promise.all(all)).flat();
});

const nodeAt = ({ nodes }: ClusterSpec, { host, port }: NodeAddress): NodeSpec | undefined =>
  nodes.find((node) => node.host === host && node.port === port);

function owns({ spec, installations }: KnownCluster, address: NodeAddress): boolean {
  const { installation } = address;
  if (!installation) return nodeAt(spec, address) !== undefined;
  return installations.some(({ hostId, dir }) => hostId === installation.hostId && dir === installation.dir);
}

/** Until an upgrade is finalized, any node may run either version. */
function versionsOf({ package: installed, upgrades: [last] }: KnownCluster): string[] {
  const during = last && last.state !== 'finalized' ? [last.fromVersion, last.toVersion] : [];
  return installed ? [installed.version, ...during] : during;
}

function storedPolicy(cluster: KnownCluster, address: NodeAddress): NodePolicy {
  const { id: clusterId, name: clusterName, spec, restartMarks } = cluster;
  // The leader may report a controller under another address than the configuration does.
  const node = nodeAt(spec, address) ?? spec.nodes.find(({ alias }) => alias === address.alias);
  const { host, port, alias } = node ?? address;
  const site = `${host}:${port}`;
  const configured = node !== undefined && isConfiguredForHttps(spec, node);
  const awaitsRestart = restartMarks.some((mark) => mark.alias === alias);
  const connected = { clusterId, clusterName, alias: alias ?? site, site, configured, awaitsRestart };
  const row = cluster.certificates.find((each) => each.site === site) ?? null;
  return {
    clusterId,
    versions: versionsOf(cluster),
    isController: node !== undefined && holdsMetadata(node),
    isUpgrading: cluster.upgrades.some(({ state }) => !overStates.some((over) => over === state)),
    readerTests: () => readerTests(clusterId),
    expectsHttps: configured || isPinned(row),
    publicNames: node ? publicNamesOf(spec, node) : [],
    privacy: privacyOf(address, spec, clusterId),
    record: (certificate) => recordTransport(connected, row, certificate ?? 'plain'),
    check: (certificate) => checkTransport(connected, certificate ?? 'plain'),
  };
}

function foundPolicy(spec: ClusterSpec | undefined, address: NodeAddress): NodePolicy {
  const node = spec && nodeAt(spec, address);
  const expectsHttps = spec !== undefined && node !== undefined && isConfiguredForHttps(spec, node);
  const remedy = {
    en: 'The node’s configuration sets enableHTTPS, but the node is not using HTTPS. Restart the node to apply that setting, or remove the setting.',
    zh: '节点配置中启用了 enableHTTPS，但节点并未使用 HTTPS。请重启节点使配置生效，或删除该配置项。',
  };
  return {
    expectsHttps,
    publicNames: [],
    privacy: privacyOf(address, spec),
    check: async (certificate) =>
      node && expectsHttps && !certificate ? blockedError(node.alias, 'plain', remedy) : undefined,
  };
}

async function policyFor(address: NodeAddress): Promise<NodePolicy> {
  const candidates = (await knownClusters()).filter((cluster) => owns(cluster, address));
  const cluster = candidates.find(({ spec }) => nodeAt(spec, address)) ?? candidates[0];
  if (cluster) return storedPolicy(cluster, address);
  const found = [...foundSpecs()].find((spec) => nodeAt(spec, address));
  return foundPolicy(found, address);
}

/** Runs `work` with the HTTPS settings of a cluster that is not stored yet in force. */
export async function withFoundCluster<T>(spec: ClusterSpec, work: () => Promise<T>): Promise<T> {
  const own = { ...spec };
  foundSpecs().add(own);
  try {
    return await work();
  } finally {
    foundSpecs().delete(own);
  }
}

/** From now on every DolphinDB session follows its cluster's HTTPS settings, pinned certificates and rejected logins. */
export function startNodePolicies(): void {
  setPolicySource(policyFor);
}
