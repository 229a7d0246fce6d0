// Does a removed node run again? Deck asks its port as a guest, because the host may have left with it.
import 'server-only';
import type { AlertKind } from '@/lib/alerts/checks/list';
import { checkIdentity } from '@/lib/cluster/installations/sessions/identity';
import { identityAt } from '@/lib/cluster/installations/sessions/open-node';
import { witness } from '@/lib/cluster/installations/sessions/port-verifier';
import { groupBy } from '@/lib/core/group-by';
import { singleton } from '@/lib/core/singleton';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { type ProbeOutcome, type ProbeProblem, probeResults } from '@/lib/monitoring/probes/results';
import { howToDisable, type RemovedNode, removedNodesOf } from '@/lib/operations/scaling/removed-nodes';
import { findUnfinishedChange } from '@/lib/operations/scaling/unfinished-change';
import { db } from '@/lib/platform/db/client';

const rule: AlertKind = 'removed-node-running';
const RECENT_MS = 86_400_000;
const ASK_MS = 3000;
/** A slow reply must not clear the alert. */
const ASK_AGAIN_MS = 15_000;
/** The address of a host that was deleted from Deck may pass to someone else. */
const DELETED_HOST_MS = 30 * 86_400_000;

async function watchedNodes(clusterId: string): Promise<RemovedNode[]> {
  const removed = await removedNodesOf(clusterId);
  if (removed.length === 0) return [];
  const addresses = { in: removed.map(({ address }) => address) };
  const hosts = await db().host.findMany({
    where: { OR: [{ address: addresses }, { nodeAddress: addresses }] },
    select: { id: true },
  });
  const hostIds = hosts.map(({ id }) => id);
  const clusters = await db().cluster.findMany({
    where: {
      hosts: { some: { hostId: { in: hostIds } } },
      OR: [{ deployedAt: { not: null } }, { runs: { some: {} } }],
    },
    select: { spec: true },
  });
  const inUse = [
    ...clusters.flatMap(({ spec }) => ClusterSpec.safeParse(spec).data?.nodes ?? []),
    ...((await findUnfinishedChange(clusterId))?.nodeChange.add ?? []),
  ];
  return removed
    .filter(({ hostId, removedAt }) => hostIds.includes(hostId) || Date.now() - removedAt < DELETED_HOST_MS)
    .filter((node) => !inUse.some(({ host, port }) => host === node.address && port === node.port));
}

async function isRunning(node: RemovedNode, timeoutMs: number): Promise<boolean> {
  const found = await identityAt({ host: node.address, port: node.port }, timeoutMs);
  if (!found) return false;
  const verdict = checkIdentity(node, found);
  if (verdict !== 'unsure') return verdict === 'own';
  // Without SSH, the alias must do for a node that hides its home directory, or has it in a container.
  const owns = await witness()?.ownsPort(node, { remember: false });
  return typeof owns === 'boolean' ? owns : found.home === undefined || node.project !== undefined;
}

/** By cluster, the recently removed controllers that did not run in the last round. */
export const dormantControllers = (): Map<string, RemovedNode[]> =>
  singleton('dormant-controllers', () => new Map());

export const isAnyRunning = async (nodes: RemovedNode[]): Promise<boolean> =>
  (await Promise.all(nodes.map((node) => isRunning(node, ASK_MS)))).includes(true);

/** Returns one problem per host. */
export async function removedNodeProblems(clusterId: string): Promise<ProbeProblem[]> {
  const last = probeResults(clusterId).readiness?.problems.filter((each) => each.rule === rule) ?? [];
  const watched = await watchedNodes(clusterId);
  const running = await Promise.all(
    watched.map(async (node) => {
      const wasRunning = last.some(({ subject }) => subject === node.address);
      return (await isRunning(node, wasRunning ? ASK_AGAIN_MS : ASK_MS)) ? [node] : [];
    }),
  );
  const recent = watched.filter((node) => holdsMetadata(node) && Date.now() - node.removedAt < RECENT_MS);
  dormantControllers().set(
    clusterId,
    recent.filter((node) => !running.flat().includes(node)),
  );
  return [...groupBy(running.flat(), ({ address }) => address)].map(([subject, nodes]) => {
    const names = nodes.map(({ alias }) => alias);
    // In the message, so that the alert names the units too.
    // It covers the host's other removed nodes too, which may be between two attempts to start.
    const how = howToDisable(watched.filter(({ address }) => address === subject));
    return {
      rule,
      subject,
      names,
      // It would accept writes and direct data nodes beside the real one.
      ...(nodes.some(holdsMetadata) && { severity: 'critical' as const }),
      message: {
        en: `Removed nodes are running on ${subject}: ${names.join(', ')}. ${how.en}`,
        zh: `${subject} 上有已移除的节点在运行：${names.join('、')}。${how.zh}`,
      },
      seen: nodes.map(({ alias, port, dir }) => `${subject}:${port}:${alias} ${dir}`).join('\n'),
    };
  });
}

/** Adds the removed nodes to the outcome of a probe that runs meanwhile. */
export async function withRemovedNodes(
  clusterId: string,
  probing: Promise<ProbeOutcome>,
): Promise<ProbeOutcome> {
  const [outcome, removed] = await Promise.all([probing, removedNodeProblems(clusterId)]);
  return { ...outcome, problems: [...outcome.problems, ...removed] };
}
