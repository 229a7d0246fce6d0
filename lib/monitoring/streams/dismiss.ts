import 'server-only';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { dismissMissingWork, missingWork } from '@/lib/cluster/workloads/missing';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { KnownPath } from './paths';
import { isReported } from './reported';
import type { DismissLostInput, DismissMissingInput, PathInput } from './schemas';
import { remember, saveStreams, streamsOf, writeNodes } from './store';

const MAX_OPTIONAL = 10_000;
const MAX_TOPICS_LENGTH = 2000;

/** Forgets lost subscriptions. Does nothing if they have come back or were dismissed before. Throws NOT-FOUND. */
export async function dismissLost(
  { clusterId, node: alias, topic, always }: DismissLostInput,
  actor: Actor,
): Promise<void> {
  const { name } = await resolveCluster(clusterId);
  const node = (await streamsOf(clusterId)).nodes.get(alias);
  const topics = new Set(
    node?.remembered.lost.map((path) => path.topic).filter((each) => each === (topic ?? each)),
  );
  if (!node || topics.size === 0) return;
  const change = () => ({
    lost: node.remembered.lost.filter((path) => !topics.has(path.topic)),
    optional: [...node.remembered.optional, ...(always ? topics : [])].slice(-MAX_OPTIONAL),
  });
  await db().$transaction(async (tx) => {
    await writeNodes(tx, clusterId, [{ alias, remembered: { ...node.remembered, ...change() } }]);
    await writeAudit(tx, actor, {
      action: 'cluster.dismiss-work',
      ...about('cluster', clusterId, name),
      details: {
        aliases: [alias],
        subscriptions: [...topics].join(', ').slice(0, MAX_TOPICS_LENGTH),
        always,
      },
    });
  });
  remember(node, change());
}

/** Reports a subscription as lost again, after it was dismissed with `always`. Throws NOT-FOUND. */
export async function expectAgain({ clusterId, node: alias, topic }: PathInput, actor: Actor): Promise<void> {
  const { name } = await resolveCluster(clusterId);
  const node = (await streamsOf(clusterId)).nodes.get(alias);
  if (!node?.remembered.optional.includes(topic)) return;
  const optional = node.remembered.optional.filter((each) => each !== topic);
  await db().$transaction(async (tx) => {
    await writeNodes(tx, clusterId, [{ alias, remembered: { ...node.remembered, optional } }]);
    await writeAudit(tx, actor, {
      action: 'cluster.expect-work',
      ...about('cluster', clusterId, name),
      details: { aliases: [alias], subscriptions: topic },
    });
  });
  remember(node, { optional });
}

/** Forgets a node's missing work, and the subscriptions in it, which would otherwise be reported as lost. */
export async function dismissMissing(
  { clusterId, node: alias }: DismissMissingInput,
  actor: Actor,
): Promise<void> {
  const rows = (await missingWork(clusterId)).filter((row) => row.alias === alias);
  const cluster = await streamsOf(clusterId);
  await dismissMissingWork(clusterId, alias, actor);
  for (const node of cluster.nodes.values()) {
    const isKept = ({ topic }: KnownPath) => !isReported(rows, node.alias, topic);
    remember(node, {
      lost: node.remembered.lost.filter(isKept),
      paths: node.remembered.paths.filter(isKept),
    });
  }
  await saveStreams(cluster);
}
