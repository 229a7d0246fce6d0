import 'server-only';
import { type Access, can, fullAccess } from '@/lib/access';
import { getCluster } from '@/lib/clusters/queries';
import type { ClusterView } from '@/lib/clusters/schemas';
import { hideSecrets } from '@/lib/config/secret-values';
import { usableHosts } from '@/lib/hosts/visible';
import { checkDrift, driftReport } from '@/lib/revisions/drift';
import { getRevision } from '@/lib/revisions/history';
import type { ConfigView, DriftReport, RevisionView } from '@/lib/revisions/types';
import { configView } from '@/lib/revisions/view';
import { hasRole, type RoleName } from '@/lib/roles';
import { sha256 } from '@/lib/sha256';
import { claimsOn, serverOf } from '@/lib/topology/claims';
import type { SetupView } from './nodes/schemas';
import { setupView } from './nodes/view';

// The border: configuration leaves lib for pages and routes through this file alone (biome.json refuses the other ways). Secret values leave it only for
// somebody who edits or compares them, which takes an operator: who may write a parameter and run scripts on the nodes can read it there anyway.

const seenBy = <T>(reader: RoleName, view: T): T => (hasRole(reader, 'operator') ? view : hideSecrets(view));

/** Returns one cluster without a secret; throws NOT-FOUND. */
export async function shownCluster(id: string): Promise<ClusterView> {
  return hideSecrets(await getCluster(id));
}

/** Returns a draft as the wizard edits it: whole for operators; throws NOT-FOUND. */
export async function editedDraft(id: string, reader: RoleName): Promise<ClusterView> {
  return seenBy(reader, await getCluster(id));
}

/** Returns what Nodes Setup begins with, without a secret; throws NOT-FOUND. */
export async function shownSetup(clusterId: string, access: Access = fullAccess): Promise<SetupView> {
  const view = hideSecrets(await setupView(clusterId));
  if (can(access, 'operator')) return view;
  const usable = await usableHosts(access, clusterId);
  const addresses = usable.map(({ address }) => address.toLowerCase());
  const candidates = view.candidates.filter(({ id }) => usable.some((host) => host.id === id));
  const servers = Object.fromEntries(addresses.map((address) => [address, serverOf(view.claims, address)]));
  const { ports, begun } = claimsOn(view.claims, addresses);
  return { ...view, candidates, claims: { servers, ports, directories: [], data: [], begun } };
}

/** Returns every configuration document as it is now; throws as `configView`. */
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

/** Returns one revision with its differences and documents; throws NOT-FOUND. */
export async function shownRevision(
  clusterId: string,
  number: number,
  reader: RoleName,
): Promise<RevisionView> {
  return seenBy(reader, await getRevision(clusterId, number));
}

/** Returns what the last comparison found, or with `now` compares first; throws as `checkDrift`. */
export async function shownDrift(
  clusterId: string,
  reader: RoleName,
  { now = false } = {},
): Promise<DriftReport> {
  return seenBy(reader, await (now ? checkDrift(clusterId) : driftReport(clusterId)));
}
