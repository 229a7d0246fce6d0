import type { NodeArgs } from '@/lib/cluster/records/node';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { PlannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { hosts } from '@/lib/testing/hosts';

/** Returns an uploaded package. */
export const zipOf = (version: string): PlannedPackage => ({
  id: 'p1',
  version,
  variant: '',
  fileName: `DolphinDB_Linux64_V${version}.zip`,
  sha256: 'a'.repeat(64),
  source: 'upload',
});

/** An image that hosts pull. */
export const pulledImage: PlannedPackage = {
  id: 'i1',
  version: '3.00.5',
  variant: '',
  fileName: 'dolphindb/dolphindb:v3.00.5',
  image: true,
  source: 'download',
  sizeBytes: 0,
  unpackedBytes: 0,
};

/** Returns a cluster with a package and licence, by default the tutorial's. `inventory` lists its hosts and those that could join. */
export const knownCluster = (
  spec = defaultHaSpec(hosts(3)),
  inventory = spec.hosts,
  installDir = '/opt/dolphindb',
) => ({
  cluster: { id: 'c1', name: 'demo', installDir, spec },
  hosts: inventory.map(({ address }) => ({ id: `host-${address}`, address })),
  package: zipOf('3.00.2'),
  licence: { id: 'l1', sha256: 'b'.repeat(64) },
});

/** Returns the same cluster in containers. */
export const inContainers = <T extends { cluster: object }>(known: T) => ({
  ...known,
  cluster: { ...known.cluster, containerized: true },
  package: pulledImage,
});

/** Returns a node whose address does not matter. */
export function nodeOf(alias: string, role: NodeArgs['role'], dir = '/opt/dolphindb'): NodeArgs {
  return { alias, role, address: 'h', port: 1, hostId: 'h', dir };
}

/** Licence terms as a node reports them. */
export const terms = {
  client: 'Bank',
  authorization: 'commercial',
  expiration: '2030-01-01',
  maxMemoryPerNodeGb: 1,
  maxCoresPerNode: 1,
  maxNodes: 9,
  bindCpu: false,
  version: '',
  modules: null,
};
