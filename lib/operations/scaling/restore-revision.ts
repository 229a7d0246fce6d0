import 'server-only';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { getRevision, type Revert, revertTo } from '@/lib/cluster/revisions/history';
import { configView } from '@/lib/cluster/revisions/view';
import type { ConfigDocument } from '@/lib/core/config/document';
import { AppError } from '@/lib/core/errors/errors';
import type { Locale } from '@/lib/core/text';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { type NodesRestore, planNodesRestore } from '@/lib/core/topology/change-nodes-restore';
import { joiningHosts } from './joining';
import type { SetupInput } from './schemas';

/** Facts that the caller has already gathered. */
interface Known {
  cluster: ResolvedCluster;
  documents: ConfigDocument[];
  candidates: { address: string }[];
}

async function known(clusterId: string): Promise<Known> {
  const cluster = await resolveCluster(clusterId);
  const [{ documents }, candidates] = await Promise.all([
    configView(clusterId, { fresh: true }),
    joiningHosts(cluster),
  ]);
  return { cluster, documents, candidates };
}

/**
 * Returns the node change that reverts to a revision. Throws NOT-FOUND, CONFIG-NOT-APPLIED if the revision was
 * never applied, and the errors of `planNodesRestore`.
 */
export async function nodesOfRevision(
  clusterId: string,
  number: number,
  about?: Known,
): Promise<NodesRestore> {
  const { documents: earlier, status } = await getRevision(clusterId, number);
  if (status !== 'applied')
    throw new AppError('CONFIG-NOT-APPLIED', {
      en: `Revision ${number} of the configuration was never applied, so you cannot revert to it.`,
      zh: `配置修订 ${number} 从未应用过，因此无法恢复到该修订。`,
    });
  const { cluster, documents, candidates } = about ?? (await known(clusterId));
  const inventory = candidates.map(({ address }) => address);
  return planNodesRestore({ earlier, present: documents, spec: cluster.spec, inventory });
}

const names = ({ hosts, add, remove }: NodeChange) =>
  JSON.stringify([
    hosts.map(({ address }) => address).sort(),
    add.map(({ alias, host, port }) => `${alias} ${host}:${port}`).sort(),
    [...remove].sort(),
  ]);

/** Returns the change that reverts to the revision. Throws SETUP-BACK-CHANGED if the nodes have changed since the review. */
export async function backOf(input: SetupInput, about: Known): Promise<NodesRestore | undefined> {
  if (input.revertOf === undefined) return undefined;
  const back = await nodesOfRevision(input.clusterId, input.revertOf, about);
  if (names(back.nodeChange) === names(input)) return back;
  throw new AppError('SETUP-BACK-CHANGED', {
    en: `The cluster’s nodes have changed since you reviewed the plan to revert to configuration revision ${input.revertOf}. Reverting now would make changes that you have not reviewed.`,
    zh: `集群的节点在您预览之后发生了变化。此时恢复到配置修订 ${input.revertOf}，会执行您尚未预览的变更。`,
    remedy: { en: 'Review the change again.', zh: '请重新预览该变更。' },
  });
}

/** Returns how to revert to a revision. Throws if that is impossible. Writes nothing. */
export async function reviewRevert(clusterId: string, number: number, locale: Locale): Promise<Revert> {
  const back = await revertTo(clusterId, number, locale);
  if (back.way === 'nodes') await nodesOfRevision(clusterId, number);
  return back;
}
