import 'server-only';
import { z } from 'zod';
import { clusterFactsChanged, inventoryChanged } from '@/lib/cluster/records/changes';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { forgetView } from '@/lib/cluster/revisions/view';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import { forgetRoutes } from '@/lib/inventory/hosts/node-ports';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';
import { requesterOf } from '@/lib/runs/store';
import { packageOf } from '../take-over/package-and-licence';
import { compareWithHosts } from './compare';
import { storeUpdate } from './store';
import { changeText } from './words';

const Args = z.object({ digest: z.string() });

/** Repeats the scan, and stores it in one transaction if it is still what the user reviewed. */
export const recordScan: Action<z.infer<typeof Args>> = {
  name: 'record-scan',
  impact: 'change',
  args: Args,
  effects: () => ({ commits: true }),
  describe: () => ({ commands: ['# scan the hosts, and store the nodes, paths and config files in Deck'] }),
  check: async ({ clusterId, runId }) =>
    (await db().configRevision.count({ where: { clusterId, runId } })) > 0 ? 'done' : 'needed',
  async apply(ctx, { digest }) {
    const { clusterId, runId, signal } = ctx;
    const cluster = await resolveCluster(clusterId);
    const { findings, update } = await compareWithHosts(cluster);
    if (!update) throw refusalOf(findings);
    if (update.digest !== digest)
      throw new AppError('RESCAN-CHANGED', {
        en: 'The cluster has changed since the review, so Deck stored nothing.',
        zh: '集群在检查之后又有变化，Deck 未保存任何内容。',
        remedy: {
          en: 'Choose “Scan again…” on the cluster’s Overview.',
          zh: '请在集群的概览页选择“重新扫描…”。',
          targets: ['operation rescan'],
        },
      });
    const actor = requesterOf(await db().run.findUniqueOrThrow({ where: { id: runId } }));
    const hasNewVersion = update.changes.some(({ what }) => what === 'version');
    const packageId = hasNewVersion
      ? ((await packageOf(update.found, update, actor))?.id ?? null)
      : undefined;
    signal.throwIfAborted();
    await db().$transaction((tx) => storeUpdate(tx, cluster, update, { runId, actor, packageId }));
    forgetRoutes();
    forgetView(clusterId);
    await inventoryChanged();
    clusterFactsChanged(clusterId);
    for (const change of update.changes) ctx.log(changeText(change));
  },
};
