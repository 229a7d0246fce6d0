// Compares Deck's verdict after "Check now" with what the applications can do.
import { expect, vi } from 'vitest';
import { checkNow } from '@/lib/health/check-now';
import { healthOf } from '@/lib/health/health';
import { setWriteProbe } from '@/lib/health/write-probe';
import { statusHub } from '@/lib/monitoring/status/hub';
import { watchedClusters } from '@/lib/monitoring/status/inventory';
import { ClusterPoller } from '@/lib/monitoring/status/poller';
import { everywhere } from '@/lib/testing/sandbox';
import { admin as actor } from '@/lib/testing/world';
import type { Administrator } from './administrator';
import { RECOVERY_MS } from './clients';
import { isServing, requireVerdict } from './model';

const patience = { timeout: 3 * RECOVERY_MS, interval: 100 };
/** The sandbox's hosts have less memory than the default settings ask for. */
const OF_THE_MACHINE = 'V-RES-02';

const forEach = (path: string, command: string): string =>
  `for f in $(find /opt -path '${path}' -prune); do ${command}; done`;

/** Every node keeps running with these. */
export const FAULTS = Object.entries({
  'a partition loses its files': forEach('*/CHUNKS/tsdb/3', 'rm -r $f'),
  'the disks reject writes': forEach('*/CHUNK_METADATA/editlog.0', 'ln -sf /dev/full $f'),
});

async function criticalAfterCheck(clusterId: string, isUp: boolean): Promise<string[]> {
  const inventory = (await watchedClusters()).find(({ id }) => id === clusterId)!;
  const poller = new ClusterPoller(inventory, { intervalMs: () => 500, changed() {}, confirmed() {} });
  statusHub().pollers.set(clusterId, poller);
  try {
    await vi.waitUntil(
      () => poller.status?.nodes.every(({ health }) => (isUp ? health === 'running' : health !== 'unknown')),
      patience,
    );
    await setWriteProbe({ clusterId, enabled: true }, actor);
    await checkNow(clusterId);
    const { entries, verdict } = await healthOf(clusterId);
    const critical = entries.filter(({ level }) => level === 'critical');
    expect(verdict === 'critical').toBe(critical.length > 0);
    return critical.flatMap(({ key, evidence: [first] }) =>
      key === OF_THE_MACHINE ? [] : `${key} (${first?.seen ?? first?.message.en})`,
    );
  } finally {
    poller.stop();
    statusHub().pollers.delete(clusterId);
  }
}

/** Call it while no hazard is in place and no node is starting. Returns whether the applications can work. */
export async function judgeVerdict({ clusterId, clients, hosts, model }: Administrator): Promise<boolean> {
  const critical = await criticalAfterCheck(clusterId, await hosts.areUp());
  model.note(`critical after Check now: ${critical.join(', ') || 'nothing'}`);
  const works =
    isServing(await clients.read()) &&
    (await clients.write('olap').then(
      () => true,
      () => false,
    ));
  requireVerdict(works, critical);
  return works;
}

/** Checks the verdict on the final state, and then breaks the cluster permanently. */
export async function endWithFault(admin: Administrator, [name, command]: [string, string]): Promise<void> {
  expect(await judgeVerdict(admin), 'the applications work').toBe(true);
  admin.model.note(`behind Deck's back: ${name}`);
  await everywhere(command);
  expect(await judgeVerdict(admin), 'the applications work').toBe(false);
}
