import 'server-only';
import { readClaims } from '@/lib/cluster/records/read-claims';
import { sha256 } from '@/lib/core/hashes/sha256';
import { advice, adviceAfter, assuming, unmeasuredIn } from '@/lib/core/lint/advice';
import type { LicenceFacts } from '@/lib/core/lint/facts';
import { proposedLayout, type Resources } from '@/lib/core/lint/propose-layout';
import { following, keyOf, type Setting, valueNow } from '@/lib/core/lint/suggestion';
import { withClaimedMemory } from '@/lib/core/topology/claims';
import { COPIES } from '@/lib/core/topology/layouts';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { lintFacts } from '@/lib/inventory/hosts/lint-facts';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { COMMUNITY_LIMITS } from '@/lib/inventory/licences/terms';
import type { Tx } from '@/lib/platform/db/client';
import { storedPlan } from '@/lib/runs/stored-plan';

/** What Deck last chose for a draft. It is stored because a host's free memory changes with every check. */
interface Proposal {
  layout?: string;
  settings: Setting[];
  /** The hosts that Deck had not measured then. */
  unmeasured?: string[];
}

/** Which parts of a draft are still Deck's choice, and so follow the hosts and the licence. */
export interface Fitting {
  before: ClusterSpec;
  advised: Setting[];
  isLayoutOpen: boolean;
}

const ANY_SIZE = 64;

const layoutHash = ({ ha, nodes, controllerSettings }: ClusterSpec): string =>
  sha256(
    JSON.stringify([
      ha,
      nodes.map(({ alias, role, host, port, zone, computeGroup }) => [
        alias,
        role,
        host,
        port,
        zone,
        computeGroup,
      ]),
      COPIES.map((name) => controllerSettings[name]),
    ]),
  );

async function readDraft(
  tx: Tx,
  id: string,
): Promise<{ resources: Resources; progress: { proposal?: Proposal }; addresses: string[] }> {
  const found = await tx.cluster.findUniqueOrThrow({
    where: { id },
    select: {
      progress: true,
      package: { select: { image: true } },
      licence: { select: { details: true } },
      hosts: { select: { host: true } },
    },
  });
  const containers = found.package?.image;
  const licence =
    (found.licence?.details as LicenceFacts | undefined) ?? (containers ? COMMUNITY_LIMITS : undefined);
  const hosts = withClaimedMemory(
    found.hosts.flatMap(({ host }) => lintFacts(host) ?? []),
    await readClaims(id, tx),
  );
  const addresses = found.hosts.map(({ host }) => forNodes(host).address);
  return { resources: { hosts, licence, containers }, progress: (found.progress ?? {}) as object, addresses };
}

/** Returns what a draft has to fit now, and which parts of `spec` Deck may change for that. */
export async function readFitting(tx: Tx, id: string, spec: ClusterSpec): Promise<Fitting & Resources> {
  const { resources, progress } = await readDraft(tx, id);
  const runs = await tx.run.findMany({ where: { clusterId: id, kind: 'deploy' }, select: { plan: true } });
  // Nodes of this layout may already exist on the hosts.
  const isWritten = runs.some((run) => storedPlan(run).stages.some(({ key }) => key === 'configure'));
  const stored = (progress.proposal?.settings ?? []).filter((each) => valueNow(spec, each) === each.value);
  return {
    ...resources,
    before: spec,
    advised: [...stored, ...advice(spec, resources.hosts, resources.licence)],
    isLayoutOpen: !isWritten && progress.proposal?.layout === layoutHash(spec),
  };
}

/** Returns the draft's hosts that were not measured when Deck last sized it, by whether they are now. */
export async function awaitedHosts(tx: Tx, id: string): Promise<Record<'measured' | 'unmeasured', string[]>> {
  const { resources, progress, addresses } = await readDraft(tx, id);
  const awaited = (progress.proposal?.unmeasured ?? []).filter((address) => addresses.includes(address));
  const measured = awaited.filter((address) => resources.hosts.some((host) => host.address === address));
  return { measured, unmeasured: awaited.filter((address) => !measured.includes(address)) };
}

/** Fits a spec to the draft's stored hosts, package and licence, then stores and returns it. */
export async function fitDraft(
  tx: Tx,
  id: string,
  current: ClusterSpec,
  fitting: Fitting,
): Promise<ClusterSpec> {
  const { resources, progress } = await readDraft(tx, id);
  const { isLayoutOpen } = fitting;
  const laidOut = isLayoutOpen ? proposedLayout(current, resources, await readClaims(id, tx)) : current;
  const changes = adviceAfter(fitting, laidOut, resources.hosts, resources.licence);
  const spec = following(laidOut, changes);
  // A default that could not be sized yet is not the user's choice either.
  const sized = new Set(changes.map(keyOf));
  const waiting = adviceAfter(fitting, laidOut, assuming(spec, resources.hosts, ANY_SIZE), resources.licence)
    .filter((each) => !each.qualifier && !sized.has(keyOf(each)))
    .map((each) => ({ ...each, value: valueNow(spec, each) ?? '' }));
  const unmeasured = unmeasuredIn(spec, resources.hosts);
  const settings = [...changes, ...waiting]
    .filter(({ value }) => value !== '')
    .map(({ file, qualifier, name, value }) => ({ file, name, value, ...(qualifier && { qualifier }) }));
  const proposal = { settings, unmeasured, ...(isLayoutOpen && { layout: layoutHash(spec) }) };
  await tx.cluster.update({ where: { id }, data: { spec, progress: { ...progress, proposal } } });
  return spec;
}
