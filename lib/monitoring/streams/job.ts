import 'server-only';
import { recheckMissingWork } from '@/lib/cluster/workloads/missing';
import { noteFault } from '@/lib/core/scheduler/faults';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { statusHub } from '@/lib/monitoring/status/hub';
import { db } from '@/lib/platform/db/client';
import { pollStreams, release } from './collect';
import { saveHistory } from './history';
import { paceOf, TICK_MS } from './pace';
import { allStreams } from './store';

const RECHECK_MS = 30_000;
const HISTORY_MS = 60_000;

async function pollAll(): Promise<void> {
  const { pollers } = statusHub();
  for (const [id, { nodes }] of allStreams()) {
    if (pollers.has(id)) continue;
    for (const node of nodes.values()) release(node);
    allStreams().delete(id);
  }
  const pace = paceOf(allStreams().values());
  await Promise.all([...pollers.keys()].map((id) => pollStreams(id, pace).catch(noteFault)));
}

/** Watches the streams and replication of every deployed cluster until shutdown. */
export function startStreams(): void {
  startJob({
    name: 'streams',
    title: { en: 'Read streams and replication', zh: '读取流数据与异步复制状态' },
    firstMs: TICK_MS,
    everyMs: TICK_MS,
    run: (round) => round.waitBriefly(pollAll()),
  });
  startJob({
    name: 'stream-history',
    title: { en: 'Save stream metrics for charts', zh: '保存流数据图表指标' },
    firstMs: HISTORY_MS,
    everyMs: HISTORY_MS,
    run: async () => {
      for (const cluster of allStreams().values()) await saveHistory(cluster, Date.now());
    },
  });
  startJob({
    name: 'missing-work',
    title: { en: 'Check whether missing work is back', zh: '检查未恢复的业务是否已恢复' },
    firstMs: RECHECK_MS,
    everyMs: RECHECK_MS,
    run: async () => {
      for (const { clusterId: id } of await db().nodeWork.groupBy({ by: ['clusterId'] })) {
        if (!statusHub().pollers.has(id)) continue;
        const run = statusHub().activeRuns.get(id);
        if (!run || run.background) await recheckMissingWork(id).catch(noteFault);
      }
    },
  });
}
