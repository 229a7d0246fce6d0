import 'server-only';
import { getCluster } from '@/lib/cluster/records/queries';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { checkDrift, driftReport } from '@/lib/cluster/revisions/drift';
import { getRevision } from '@/lib/cluster/revisions/history';
import type { ConfigView, DriftReport, RevisionView } from '@/lib/cluster/revisions/types';
import { configView } from '@/lib/cluster/revisions/view';
import { type Access, can, fullAccess } from '@/lib/core/access/access';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { sha256 } from '@/lib/core/hashes/sha256';
import { claimsOn, serverOf } from '@/lib/core/topology/claims';
import { usableHosts } from '@/lib/inventory/hosts/visible';
import { changedImages, checkContainers } from '@/lib/operations/container-repair/report';
import type { SetupView } from '@/lib/operations/scaling/schemas';
import { setupView } from '@/lib/operations/scaling/view';

// Pages and routes get configuration from lib only through this file (biome.json forbids other imports). Secret
// values are returned only for editing or comparing, which needs the operator role. An operator can write
// parameters and run scripts on the nodes, and so could read them there anyway.

const seenBy = <T>(reader: RoleName, view: T): T => (hasRole(reader, 'operator') ? view : hideSecrets(view));

/** Returns one cluster with secrets masked. Throws NOT-FOUND. */
export async function shownCluster(id: string): Promise<ClusterView> {
  return hideSecrets(await getCluster(id));
}

/** Returns a draft for the wizard to edit, unmasked for operators. Throws NOT-FOUND. */
export async function editedDraft(id: string, reader: RoleName): Promise<ClusterView> {
  return seenBy(reader, await getCluster(id));
}

/** Returns the initial data for Scaling, with secrets masked. Throws NOT-FOUND. */
export async function shownSetup(clusterId: string, access: Access = fullAccess): Promise<SetupView> {
  const view = hideSecrets(await setupView(clusterId));
  if (can(access, 'operator')) return view;
  const usable = await usableHosts(access, clusterId);
  const addresses = usable.map(({ address }) => address.toLowerCase());
  const candidates = view.candidates.filter(({ id }) => usable.some((host) => host.id === id));
  const servers = Object.fromEntries(addresses.map((address) => [address, serverOf(view.claims, address)]));
  const { ports, begun } = claimsOn(view.claims, addresses);
  const hosts = Object.entries(view.memory.hosts).filter(([address]) =>
    addresses.includes(address.toLowerCase()),
  );
  const memory = { ...view.memory, hosts: Object.fromEntries(hosts) };
  return { ...view, candidates, memory, claims: { servers, ports, directories: [], data: [], begun } };
}

/** Returns the current content of every config file. Throws like `configView`. */
export async function shownConfig(
  clusterId: string,
  reader: RoleName,
  options: { fresh?: boolean } = {},
): Promise<ConfigView> {
  const view = await configView(clusterId, options);
  if (hasRole(reader, 'operator')) return view;
  const documents = view.documents.map((document) => {
    const text = hideSecrets(document.text);
    // The hash of the real text would let short secrets be guessed.
    return text === document.text ? document : { ...document, text, hash: sha256(text), hidden: true };
  });
  return hideSecrets({ ...view, documents });
}

/** Returns one revision with its differences and config files. Throws NOT-FOUND. */
export async function shownRevision(
  clusterId: string,
  number: number,
  reader: RoleName,
): Promise<RevisionView> {
  return seenBy(reader, await getRevision(clusterId, number));
}

/** Returns the result of the last drift check, or runs a new one if `now` is set. Throws like `checkDrift`. */
export async function shownDrift(
  clusterId: string,
  reader: RoleName,
  { now = false } = {},
): Promise<DriftReport> {
  const report = await (now ? checkDrift(clusterId) : driftReport(clusterId));
  if (now) await checkContainers(clusterId);
  const images = changedImages(clusterId);
  return seenBy(reader, { ...report, ...(images.length > 0 && { images }) });
}
